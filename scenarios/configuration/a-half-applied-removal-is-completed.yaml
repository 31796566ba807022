# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-applied-removal-is-completed
summary: n3 crashes before a view has the removal of n5, so quorum needs n4, which was away. n1 and n2 prove to n4 that n5 is off.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 3s, power-off: n4}
  - {at: 10s, reconfigure: {without: [n5]}}
  - {when: "change(n1) == 1 or change(n2) == 1", power-off: n3}
  - {at: 30s, id: back, power-on: n4}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: together, that: "change(n4) == 1 and quorate(n4) and running(db)", after: back, within: 2m, hold: 5s}
  sometimes:
    - {id: half-applied, that: "change(n1) == 1 and change(n3) == 0 and not quorate(n1)", from: back}
