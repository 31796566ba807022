# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-copy-that-is-rolled-back-during-an-upgrade-is-noticed
summary: The data of the primary goes back to a snapshot as the database stops for an upgrade. That data must be neither upgraded nor trusted after the undo.
tags: [resources]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 20s, id: upgrade, database: {id: db, do: upgrade}}
  - {when: "promoted(db) == 0", from: 20s, until: 40s, fail-database: {id: db, node: n1, how: rolled-back}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: all-copies-run, that: "active(db) == 3", after: upgrade, within: 1m, hold: 30s}
  sometimes:
    - {id: is-undone, that: "change(n1) == 2"}
