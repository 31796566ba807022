# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-delay-on-the-second-level-decides-the-race
summary: Both nodes of a split pair wait for kdump in vain. Only the power switch behind it has a delay, and that protects bob.
tags: [two-node, fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true}
  fencing:
    - {id: dump, agent: fence_kdump, timeout: 5s}
    - {id: pdu, agent: "sim:power-switch", target-delay: {bob: 10s}}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, id: cut, partition: [[alice], [bob]]}

expect:
  never:
    - {id: bob-loses, that: "down(bob)"}
  eventually:
    - {id: failover, that: "fenced(alice) and active(web) == 1", after: cut, within: 40s}
  sometimes:
    - {id: second-level, that: "fence_attempts(alice) >= 2"}
