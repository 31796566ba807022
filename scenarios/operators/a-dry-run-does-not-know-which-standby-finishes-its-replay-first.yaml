# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-does-not-know-which-standby-finishes-its-replay-first
summary: The primary's node goes on standby. The election passes over the predicted standby if that one is still replaying WAL, and the dry run warns of that.
tags: [operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", clone: {promotable: true}}

agents:
  - {agent: "ocf:ocf:postgresql", stop: 1ms..20ms}

steps:
  - {at: 12s, every: 15s, times: 6, id: standby, for: 2s, standby: primary(db)}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "done(standby) and writable(db) == 1", after: standby, within: 3m}]
  sometimes: [{id: moves, that: "primary(db) == n2 or primary(db) == n3"}]
