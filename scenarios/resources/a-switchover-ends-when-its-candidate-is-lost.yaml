# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-switchover-ends-when-its-candidate-is-lost
summary: The candidate of a switchover loses power at any moment of it. Another copy is promoted, and stays the primary when the candidate returns.
tags: [clone, operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 30s, switchover: {resource: db, to: n2}}
  - {at: 45s, id: switched, switchover: {resource: db, to: n1}}
  - {after: 1ms..900ms, id: lost, power-off: n1}
  - {at: 75s, id: back, power-on: n1}

expect:
  never: [{id: late, that: "primary(db) == n1", from: back}]
  eventually:
    - {id: served, that: "promoted(db) == 1", after: lost, within: 20s, hold: 5s}
    - {id: whole, that: "promoted(db) == 1 and active(db) == 3", after: back, within: 30s, hold: 30s}
  sometimes: [{id: between, that: "promoted(db) == 0", from: switched}]
