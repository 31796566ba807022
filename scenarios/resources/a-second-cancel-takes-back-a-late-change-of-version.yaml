# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-second-cancel-takes-back-a-late-change-of-version
summary: An upgrade is cancelled, its parameters are applied all the same, and its command has ended. Another cancel sets the old version again.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, database: {id: db, do: upgrade}}
  - {after: 30ms, database: {id: db, do: cancel}}
  - {at: 18s, id: late, edit: resource update db version=16}
  - {at: 30s, id: remedy, database: {id: db, do: cancel}}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "writable(db) == 1 and streaming(db) == 2", after: remedy, within: 20s, hold: 5s}]
  sometimes: [{id: stranded, that: "promoted(db) == 0", from: 25s, until: 30s}]
