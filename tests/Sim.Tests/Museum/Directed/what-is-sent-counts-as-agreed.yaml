# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: what-is-sent-counts-as-agreed
summary: The leader and one follower are cut off while clients write. The majority puts other entries in the same places of the log.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3, n4, n5]
workload:
  - {id: registers, kind: state-register, clients: 10, think: 50ms..100ms, from: 2s, until: 8s}
steps:
  - {at: 3s, partition: [[n1, n2], [n3, n4, n5]]}
expect:
  invariants: [state-agreement]
