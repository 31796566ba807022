# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restore-to-latest-waits-for-a-former-primary
summary: The only primary is rolled back while its predecessor is off. That one has commits which the archive lacks, so the restore is refused.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}, prefer: {n1: 100}}

steps:
  - {at: 6s..14s, id: back, for: 50s, power-off: n1}
  - {at: 15s, for: 40s, fail-database: {id: db, how: archive-fails}}
  - {at: 30s, fail-database: {id: db, node: n2, how: rolled-back}}
  - {at: 40s, database: {id: db, do: restore-latest}}

expect:
  sometimes: [{id: failed-over, that: "primary(db) == n2"}]
  always: [{id: refused, that: "writable(db) == 0", from: 31s, until: 55s}]
  eventually: [{id: serves, that: "writable(db) == 1", after: back, within: 3m}]
