# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-being-fenced-joins-when-quorum-needs-it
summary: n3 is heard again while its power switch hangs. Then n2 fails, and n1 takes n3 in at once instead of losing its quorum.
tags: [fencing, partition, crash]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: board-n3, agent: "sim:power-switch", targets: n3}
    - {id: pdu, agent: "sim:power-switch", targets: [n1, n2]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 19s, fail-device: {device: board-n3, how: hang}}
  - {at: 20s..21s, for: 3s, partition: [[n1, n2], [n3]]}
  - {at: 30s..31s, id: lost, power-off: n2}

expect:
  always:
    - {id: app-stays, that: "running(app) and owner(app) == n1", from: 10s}
  eventually:
    - {id: together, that: "members == [n1, n3]", after: lost, within: 3s, hold: 10s}
  sometimes:
    - {id: kept-out, that: "members == [n1, n2]", from: 29s}
