# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The stalled disks delay the new version until the cancellation has been accepted.
ocf: 1
name: a-cancelled-upgrade-takes-back-its-late-change-of-version
summary: An upgrade is cancelled while its command sets the new version. That command sets the old version again, and the database serves.
tags: [converges]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 14s, for: 8s, disk: {node: all, how: config-stall}}
  - {at: 15s, database: {id: db, do: upgrade}}
  - {at: 17s..21s, id: cancel, database: {id: db, do: cancel}}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "done(cancel) and writable(db) == 1 and streaming(db) == 2", after: cancel, within: 1m, hold: 20s}]
  sometimes: [{id: stopped, that: "promoted(db) == 0", from: 15s}]
