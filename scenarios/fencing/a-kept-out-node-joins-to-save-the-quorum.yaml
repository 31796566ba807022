# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-kept-out-node-joins-to-save-the-quorum
summary: A node is kept out while its power switch hangs. Then a link between two of the three members breaks, and the coordinator takes the node in to keep its quorum.
seeds: 1..50

cluster:
  nodes: {count: 4}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, fail-device: {device: pdu, how: hang}, for: 14s}
  - {at: 10s, pause: n4, for: 5s}
  - {at: 20s, id: break, drop: {from: n2, to: n3}, for: 10s}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: taken-in, that: "quorate(n4)", after: break, within: 5s}
  sometimes:
    - {id: kept-out, that: "not quorate(n4) and quorate(n1)", from: break}
