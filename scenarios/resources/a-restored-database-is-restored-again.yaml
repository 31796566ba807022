# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restored-database-is-restored-again
summary: An operator restores a database twice, and all copies follow both times.
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}}

steps:
  - {at: 20s, database: {id: db, do: restore}}
  - {at: 60s, id: again, database: {id: db, do: restore}}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  recovers:
    - {id: serves, that: "writable(db) == 1 and streaming(db) == 2", after: again, within: 90s}
  sometimes: [{id: both-end, that: "finished(db) == 2"}]
