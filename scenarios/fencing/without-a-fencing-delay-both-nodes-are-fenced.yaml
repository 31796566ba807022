# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: without-a-fencing-delay-both-nodes-are-fenced
summary: Each node has a management board that acts late, and no delay gives one of them a lead. After a partition the nodes fence each other.
tags: [two-node, fencing, teaching]
seeds: 1..50
limit: 2m
outcome: fail

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  fencing:
    - {id: ipmi-alice, agent: "sim:power-switch", targets: [alice], delay: {alice: 1ms, bob: 1ms}}
    - {id: ipmi-bob, agent: "sim:power-switch", targets: [bob], delay: {alice: 1ms, bob: 1ms}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, fail-device: {device: ipmi-alice, how: late, takes: 2s}}
  - {at: 1s, fail-device: {device: ipmi-bob, how: late, takes: 2s}}
  - at: 30s
    id: cut
    partition: [[alice], [bob]]

expect:
  never:
    - {id: both-fenced, that: "down(all)", from: cut}
  eventually:
    - {id: failover, that: "running(app)", after: cut, within: 60s}
  sometimes:
    - {id: both-tried, that: "fence_attempts(alice) > 0 and fence_attempts(bob) > 0"}
