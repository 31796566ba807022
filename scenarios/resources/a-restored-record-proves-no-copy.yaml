# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restored-record-proves-no-copy
summary: The cluster is restored from a backup that names a former primary. No copy is promoted until all nodes have answered, and then no write is lost.
tags: [clone]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 15s, backup: n1}
  - {at: 20s, ban: {resource: db, node: n1}}
  - {at: 25s, ban: {resource: db, node: n2}}
  - {at: 35s, id: restored, restore: all}
  - {after: 0s, for: 40s, fail-resource: {id: db, node: n3, action: start, how: fail}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: healed, that: "writable(db) == 1 and streaming(db) == 2", after: restored, within: 2m, hold: 3s}
  sometimes:
    - {id: waits, that: "stable and active(db) == 2 and promoted(db) == 0", from: restored}
