# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-was-kept-out-joins-when-its-fencing-has-failed
summary: n3 is heard again while its power switch hangs, and n5 is gone. n3 joins before the next attempt, and is not fenced.
tags: [fencing, partition]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  properties: {fencing-timeout: 20s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 5s, power-off: n5}
  - {at: 29s, disk: {node: n3, how: slow, takes: 600ms..700ms}}
  - {at: 29s, fail-device: {device: pdu, how: hang, count: 1}}
  - {at: 30s..31s, id: cut, for: 3s, partition: [[n1, n2, n4], [n3, n5]]}

expect:
  never:
    - {id: second-attempt, that: "fence_attempts(n3) > 1"}
  eventually:
    - {id: back, that: "fence_attempts(n3) == 1 and member(n3)", after: cut, within: 25s, hold: 20s}
  sometimes:
    - {id: kept-out, that: "not member(n3)", from: 45s}
