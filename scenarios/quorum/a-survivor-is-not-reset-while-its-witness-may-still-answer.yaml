# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-is-not-reset-while-its-witness-may-still-answer
summary: The peer dies, and the quorum disk hangs as its paths fail over. That outlasts a lease, but not the timeout of the witness.
tags: [failover, watchdog]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: /dev/vote}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s..11500ms, id: lost, power-off: n2}
  - {after: 0s, for: 8s..9s, fail-witness: {how: hang}}

expect:
  always:
    - {id: serves, that: "running(vip)", from: lost}
  eventually:
    - {id: voted, that: "members(n1) == n1 and quorate(n1)", after: lost, within: 12s, hold: 35s}
  sometimes:
    - {id: pending, that: "not quorate(n1)", from: 18s}
