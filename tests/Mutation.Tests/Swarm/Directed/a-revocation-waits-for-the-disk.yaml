# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-revocation-waits-for-the-disk
summary: The disk of n3 stalls with a write pending, and n3 is fenced from its storage. Its clients must learn that they hold nothing.
seeds: 1..20
limit: 4m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi, timeout: 5s}]
workload:
  - {id: leaders, kind: state-holder, clients: 64, keys: 32, think: 5s..15s, from: 135s, until: 165s}
  - {id: registers, kind: state-register, clients: 3, from: 149s, until: 151s}
# For two minutes after its join n3 asks the device every 3 s, and its restart would end the sessions.
steps:
  - {at: 150s, for: 15s, disk: {node: n3, how: stall}}
  - {at: 151s, for: 14s, unplug: n3}
expect:
  invariants: [lock-exclusion]
