# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n2 is in the view of the recovery, so it is not declared lost. It is no survivor either, and stands down.
# Only the status of n3 names the remedy. The simulated operator follows it, and L1 then demands the service.
ocf: 1
name: a-rolled-back-member-is-wiped-after-a-recovery
summary: A cluster with wait-for-all is recovered beside a member whose disk was rolled back. The survivor waits, until an operator moves that data directory away.
tags: [converges, recovery, disk]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3]
  quorum: {wait-for-all: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, disk: {node: n2, how: snapshot}}
  - {at: 6s, kill: {node: n2, down-for: 100ms}}
  - {at: 30s, power-off: n1}
  - {at: 40s, disk: {node: n2, how: rolled-back, takes: 2s}}
  - {at: 60s, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: waits, that: "up(n2) and not quorate(n3)", from: 65s}
