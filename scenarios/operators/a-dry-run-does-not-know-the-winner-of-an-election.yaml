# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The copies elect the primary only when they have started. With seed 22 another one wins than the steps name.
ocf: 1
name: a-dry-run-does-not-know-the-winner-of-an-election
summary: A database is disabled while its primary moves. The dry run of the enable says that the next primary is not known.
tags: [true-dry-run, operators]
seeds: [1..50, 22]
limit: 5m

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
