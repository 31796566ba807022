# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restore-is-taken-back
summary: An operator restores a database, and then returns to the data that was set aside. All copies follow both times.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}}

steps:
  - {at: 20s, database: {id: db, do: restore}}
  - {at: 60s, id: undo, database: {id: db, do: undo-restore}}

expect:
  recovers: [{id: serves, that: "writable(db) == 1 and streaming(db) == 2", after: undo, within: 60s}]
  sometimes: [{id: both-end, that: "finished(db) == 2"}]
  always: [{id: one-primary, that: "writable(db) <= 1"}]
