# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-upgrade-that-has-ended-is-taken-back
summary: An operator upgrades a database, and then returns to the former version. All copies follow both times.
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, database: {id: db, do: upgrade}}
  - {at: 60s, id: undo, database: {id: db, do: undo-upgrade}}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  recovers:
    - {id: serves, that: "writable(db) == 1 and streaming(db) == 2", after: undo, within: 90s}
  sometimes: [{id: both-end, that: "finished(db) == 2"}]
