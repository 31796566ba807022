# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: standbys-whose-replay-hangs-block-no-failover
summary: Both standbys acknowledge WAL and replay none. When the primary is lost they are restarted, and one takes over.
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
  - {at: 20s, fail-database: {id: db, node: [n2, n3], how: replay-hangs}}
  - {at: 25s, id: lost, for: 40s, power-off: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: fails-over, that: "writable(db) == 1 and primary(db) != n1", after: lost, within: 20s, hold: 3s}
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: lost, within: 90s, hold: 3s}
  sometimes:
    - {id: no-primary, that: "active(db) == 2 and promoted(db) == 0", from: lost}
