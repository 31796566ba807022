# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-with-a-full-disk-gives-way
summary: The data disk of the primary is full. A standby with room takes over, although the primary is preferred and sticky.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", meta: {resource-stickiness: 5000}}
  constraints: [{location: promoted db on n1, score: 2000}]

steps:
  - {at: 20s, id: full, for: 60s, fail-database: {id: db, node: "primary(db)", how: disk-full}}

expect:
  invariants: [default, no-needless-demotion]
  eventually: [{id: serves, that: "writable(db) == 1 and not done(full)", after: full, within: 20s, hold: 30s}]
  always: [{id: one-primary, that: "writable(db) <= 1"}]
  sometimes: [{id: serves-before, that: "writable(db) == 1", until: full}]
