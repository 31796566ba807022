# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-storage-fenced-node-keeps-its-locks
summary: n3 is fenced from its storage and keeps running. Its clients lose what they hold before others get it.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi}]
workload:
  - {id: lockers, kind: dlm-locks, clients: 18, keys: 6, think: exp(2s), until: 40s}
  - {id: leaders, kind: state-holder, clients: 36, keys: 12, think: 5s..15s, until: 40s}
steps:
  - {at: 15s, for: 20s, partition: [[n1, n2], [n3]]}
expect:
  invariants: [lock-exclusion]
