# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-that-cannot-flush-fails-over
summary: The WAL disk of the primary hangs. It resigns, a standby takes over, and its copy follows once the disk answers.
tags: [clone]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 20s, id: lost, for: 70s, fail-database: {id: db, node: n1, how: cannot-flush}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: fails-over, that: "writable(db) == 1 and primary(db) != n1", after: lost, within: 55s, hold: 3s}
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: lost, within: 100s, hold: 3s}
  sometimes:
    - {id: commits-wait, that: "promoted(db) == 1 and writable(db) == 0", from: lost}
