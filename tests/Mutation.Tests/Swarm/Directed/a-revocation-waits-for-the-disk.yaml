# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-revocation-waits-for-the-disk
summary: The disk of n3 stalls with a write pending, and n3 is fenced from its storage. Its clients must learn that they hold nothing.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi, timeout: 5s}]
workload:
  - {id: leaders, kind: state-holder, clients: 64, keys: 32, think: 5s..15s, until: 30s}
  - {id: registers, kind: state-register, clients: 3, from: 14s, until: 16s}
steps:
  - {at: 15s, for: 15s, disk: {node: n3, how: stall}}
  - {at: 16s, for: 14s, unplug: n3}
expect:
  invariants: [lock-exclusion]
