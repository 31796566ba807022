# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n2 wins ties, so it commits alone on its rolled-back disk before n1 can tell it that it has forgotten something. Both
# logs then hold applied entries that the other lacks. The leader gives such a member nothing (LogLeader.Diverged), and
# two nodes in one view commit only together. No rule can say which history the operator wants, so both are kept, and
# status names the remedy: to stop that member and move its data directory away.
ocf: 1
name: a-rolled-back-winner-of-a-tie-forks-the-replicated-state
summary: The node that wins ties is rolled back to a snapshot, and serves alone before its peer returns. Their logs have forked, so nothing is committed and no database is promoted.
tags: [converges, disk, promotion]
seeds: 1..50
limit: 6m
outcome: fail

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

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "active(db) == 2", within: 10s}
  sometimes:
    - {id: serves-alone, that: "quorate(n2) and not quorate(n1)", from: rollback}
