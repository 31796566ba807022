# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-returns-although-no-standby-admits-a-session
summary: After a blackout no standby admits a session, as during a batch job with many subtransactions. One is promoted, the others stream, and a failover works too.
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
  - {at: 20s, fail-database: {id: db, node: all, how: refuses-sessions}}
  - {at: 21s, power-off: all}
  - {at: 22s, id: back, power-on: all}
  - {at: 60s, id: lost, for: 30s, power-off: primary(db)}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: back, within: 30s, hold: 3s}
    - {id: fails-over, that: "writable(db) == 1 and streaming(db) == 1", after: lost, within: 20s, hold: 3s}
  sometimes:
    - {id: all-are-standbys, that: "active(db) == 3 and promoted(db) == 0", from: back}
