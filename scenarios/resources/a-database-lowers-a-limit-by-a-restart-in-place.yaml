# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-lowers-a-limit-by-a-restart-in-place
summary: A standby would bring the higher limit along, so the primary keeps its role, and resumes its timeline.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {settings: max_connections = 50}}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, id: work, database: {id: db, do: restart}}

expect:
  always: [{id: stays, that: "promoted(db) == 0 or primary(db) == n1", from: work}]
  eventually: [{id: ends, that: "finished(db) == 1 and streaming(db) == 2", after: work, within: 20s, hold: 5s}]
  sometimes: [{id: demoted, that: "promoted(db) == 0", from: work}]
