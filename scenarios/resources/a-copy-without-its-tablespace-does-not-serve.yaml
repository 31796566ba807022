# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-copy-without-its-tablespace-does-not-serve
summary: A standby loses a tablespace, and then the primary does. The third copy takes over. Neither is repaired until its tablespace is back.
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
  - {at: 20s, for: 45s, fail-database: {id: db, node: n2, how: loses-tablespace}}
  - {at: 25s, id: lost, for: 40s, fail-database: {id: db, node: n1, how: loses-tablespace}}

expect:
  never:
    - {id: left-alone, that: "repairing(db) >= 1", from: 20s, until: 64s}
  eventually:
    - {id: fails-over, that: "writable(db) == 1 and primary(db) == n3", after: lost, within: 25s, hold: 3s}
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: lost, within: 70s, hold: 3s}
  sometimes:
    - {id: copied-anew, that: "repairing(db) >= 1", from: lost}
