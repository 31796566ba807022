# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-former-coordinator-keeps-no-node-out
summary: The switch hangs while n1 fences n5, and n1 hands over because its disk is slow. n5 comes back. n1 lets it join, or the next coordinator would fence it.
tags: [fencing, disk]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, delay: {n2: 40s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 19s, fail-device: {device: pdu, how: hang, count: 1}}
  - {at: 20s..21s, id: loss, kill: {node: n5, down-for: 25s}}
  - {at: 23s, for: 15s, disk: {node: n1, how: slow, takes: 500ms..800ms}}

expect:
  never:
    - {id: fenced, that: "fenced(any)"}
  eventually:
    - {id: back, that: "members == all and running(app)", after: loss, within: 30s, hold: 40s}
  sometimes:
    - {id: handed-over, that: "dc == n2 and fence_attempts(n5) > 0 and not member(n5)"}
