# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removed-node-that-returns-leaves-by-itself
summary: n1 misses the removal of n5, and returns together with it. n5 leaves again, so n1 applies the change and joins the others.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, power-off: [n1, n5]}
  - {at: 12s, reconfigure: {without: [n5]}}
  - {when: "change(n2) == 1", power-off: n4}
  - {at: 20s, id: apart, for: 25s, partition: [[n1, n5], [n2, n3, n4]]}
  - {at: 21s, power-on: [n1, n5]}

expect:
  never:
    - {id: removed-has-quorum, that: "quorate(n5)", from: apart}
  eventually:
    - {id: together, that: "change(n1) == 1 and quorate(n1) and running(app)", after: apart, within: 60s, hold: 5s}
  sometimes:
    - {id: returns, that: "up(n5) and up(n1) and change(n1) == 0", from: apart}
