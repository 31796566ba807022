# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the dry run places the primary by the scores that it knows. The copies elect it only when they have started.
# Remedy: none is needed. A copy with all writes is promoted.
ocf: 1
name: a-dry-run-names-the-wrong-winner-of-an-election
summary: A database is disabled while its primary moves. The dry run of the enable names another primary than the copies then elect.
tags: [true-dry-run, operators]
seeds: 1..50
limit: 5m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - colocation: vip with promoted db
    - order: promote db then start vip

steps:
  - {at: 20s, for: 5s, fail-resource: {id: vip, node: owner(vip), action: start}}
  - {at: 20s, fail-resource: {id: vip, how: die}}
  - {at: 20s..30s, id: disable, for: 10s, config: {disable: db}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  recovers:
    - {id: served, that: "served(db)", after: disable, within: 1m}
  sometimes:
    - {id: failed, that: "failcount(vip) > 0"}
