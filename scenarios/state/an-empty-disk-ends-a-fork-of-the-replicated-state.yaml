# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# No rule can say which history the operator wants, so both are kept, and the status names the remedy.
ocf: 1
name: an-empty-disk-ends-a-fork-of-the-replicated-state
summary: The node that wins ties is rolled back to a snapshot, and serves alone before its peer returns. Their logs have forked, so nothing is committed until an operator moves one data directory away.
tags: [disk, promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true, auto-tie-breaker-node: [n2, n1]}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: async}, monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 2s, disk: {node: n2, how: snapshot}}
  - {at: 6s, kill: {node: n1, down-for: 100ms}}
  - {at: 20s, partition: [[n1], [n2]], for: 7.3s}
  - {at: 20s, kill: {node: n2, down-for: 60s}}
  - {at: 25s, id: rollback, disk: {node: n2, how: rolled-back, takes: 1.4s}}
  - {at: 35s, fail-resource: {id: db, action: monitor, count: 2}}
  - {at: 90s, id: remedy, disk: {node: n2, how: replaced}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "active(db) == 2", within: 10s}
    - {id: promotes, that: "promoted(db) == 1", after: remedy, within: 60s, hold: 5s}
  sometimes:
    - {id: serves-alone, that: "quorate(n2) and not quorate(n1)", from: rollback}
