# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-standby-that-ignores-a-reload-blocks-no-failover
summary: The settings of one standby do not load. It answers the election all the same, and the other one takes over.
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
  - {at: 20s, for: 40s, fail-database: {id: db, node: n2, how: ignores-reload}}
  - {at: 25s, id: lost, for: 40s, power-off: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: fails-over, that: "writable(db) == 1 and primary(db) != n1", after: lost, within: 20s, hold: 3s}
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: lost, within: 90s, hold: 3s}
  sometimes:
    - {id: cannot-follow, that: "primary(db) == n3 and writable(db) == 1 and streaming(db) == 0", from: lost}
