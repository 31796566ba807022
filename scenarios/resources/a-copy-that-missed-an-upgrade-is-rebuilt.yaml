# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-copy-that-missed-an-upgrade-is-rebuilt
summary: A standby is off while its database is upgraded. It returns with the former data, never serves that, and gets a new copy.
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, database: {id: db, do: upgrade}}
  - {when: "writable(db) == 0", from: 15s, power-off: n3}
  - {at: 120s, id: return, power-on: n3}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: follows, that: "writable(db) == 1 and streaming(db) == 2", after: return, within: 90s, hold: 5s}]
  sometimes: [{id: rebuilt, that: "repairing(db) == 1", from: return}]
