# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-restarts-its-standbys-and-then-switches-over
summary: One standby streams all the time until the primary steps down, and the procedure ends with another primary.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, id: work, database: {id: db, do: restart}}

expect:
  always: [{id: one-at-a-time, that: "streaming(db) > 0 or writable(db) == 0 or primary(db) != n1", from: work}]
  eventually: [{id: ends, that: "finished(db) == 1 and streaming(db) == 2 and primary(db) != n1", after: work, within: 20s, hold: 5s}]
  sometimes: [{id: restarts, that: "streaming(db) == 1 and primary(db) == n1", from: work}]
