# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-survives-a-power-loss-in-its-restore
summary: The node that makes the new data loses its power at any moment of the restore. All copies stream in the end, with the old data or the new.
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {number: 3}, n3: {number: 4}} # As after the removal of nodes.
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, id: work, database: {id: db, do: restore}}
  - {after: 100ms..8s, id: loss, for: 15s, power-off: n1}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "done(loss) and writable(db) == 1 and streaming(db) == 2", after: loss, within: 90s, hold: 10s}]
  sometimes: [{id: ends, that: "finished(db) == 1"}]
