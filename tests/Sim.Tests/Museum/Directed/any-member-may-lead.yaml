# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: any-member-may-lead
summary: n1 misses writes, and then coordinates n3, which has just started. The longer log of n3 must win.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
workload:
  - {id: registers, kind: state-register, clients: 3, from: 2s, until: 15s}
steps:
  - {at: 3s, for: 5s, partition: [[n1], [n2, n3]]}
  - {at: 7s, kill: {node: n2, down-for: 10s}}
  - {at: 7s, kill: {node: n3, down-for: 2s}}
expect:
  invariants: [state-agreement]
