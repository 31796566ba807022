# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-second-recovery-commits-attributes-at-lower-positions
summary: Each node of a pair is recovered without the other, the second one with a clock that was set back. Its log goes on at lower positions, and what it commits there promotes the database.
tags: [recovery, two-node, promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: async}, monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 10s, clock-jump: {node: n2, by: "-20m"}}
  - {at: 20s, power-off: all}
  - {at: 21s, power-on: n1}
  - {at: 40s, recover: n1}
  - {at: 55s, power-off: all}
  - {at: 56s, power-on: n2}
  - {at: 75s, id: second, recover: n2}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: promoted-again, that: "primary(db) == n2", after: second, within: 30s}
  sometimes:
    - {id: first-serves, that: "primary(db) == n1 and down(n2)"}
