# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restore-to-latest-loses-no-commit
summary: The archive takes nothing, and the restoring node loses its power at any moment. The restore ends with every acknowledged write, or fails and keeps the data.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 15s, for: 60s, fail-database: {id: db, how: archive-fails}}
  - {at: 20s, database: {id: db, do: restore-latest}}
  - {after: 100ms..8s, id: loss, for: 15s, power-off: n1}

expect:
  invariants: [default, no-lost-write]
  eventually: [{id: serves, that: "done(loss) and writable(db) == 1 and streaming(db) == 2", after: loss, within: 90s, hold: 10s}]
  sometimes: [{id: ends, that: "finished(db) == 1"}]
  always: [{id: one-primary, that: "writable(db) <= 1"}]
