# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-newcomer-does-not-wait-for-another-with-a-stalled-disk
summary: The leader waits for the promise of n4, whose disk stalls. The link of n5 comes back meanwhile. The leader gives n4 up, so n5 joins before it is fenced.
tags: [disk, partition]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n1: 15s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, for: 60s, disk: {node: n4, how: stall}}
  - {at: 20s, for: 4s, drop: {from: n4, to: [n1, n2, n3, n5]}}
  - {at: 20s, id: cut, for: 6s..7s, drop: {from: n5, to: [n1, n2, n3, n4]}}

expect:
  never:
    - {id: fenced, that: "fenced(n5)"}
  eventually:
    - {id: back, that: "done(cut) and quorate(n5)", after: cut, within: 10s, hold: 20s}
  sometimes:
    - {id: out, that: "not quorate(n5)", from: cut}
