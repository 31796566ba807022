# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-that-is-enabled-again-keeps-its-primary
summary: All copies start together after a clean stop. The one that is ready a moment sooner does not take the role.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, switchover: {resource: db, to: n2}}
  - {at: 25s, id: work, for: 6s, config: {disable: db}}

expect:
  always: [{id: stays, that: "promoted(db) == 0 or primary(db) == n2", from: work}]
  eventually: [{id: back, that: "done(work) and promoted(db) == 1", after: work, within: 30s, hold: 5s}]
  sometimes: [{id: stopped, that: "active(db) == 0", from: work}]
