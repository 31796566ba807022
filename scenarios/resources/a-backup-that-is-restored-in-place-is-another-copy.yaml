# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-backup-that-is-restored-in-place-is-another-copy
summary: While the database is stopped, a backup is restored over the last primary. It starts first, and waits for the standbys, which have the later writes.
tags: [clone]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {replication: strict}}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, for: 15s, config: {disable: db}}
  - {at: 28s, for: 30s, standby: [n2, n3]}
  - {at: 30s, id: restored, fail-database: {id: db, node: n1, how: rolled-back}}

expect:
  never:
    - {id: waits, that: "promoted(db) == 1", from: restored, until: 57s}
  eventually:
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: restored, within: 50s, hold: 3s}
  sometimes:
    - {id: starts-first, that: "active(db) == 1 and promoted(db) == 0", from: restored}
