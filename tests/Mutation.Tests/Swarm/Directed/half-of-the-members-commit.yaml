# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: half-of-the-members-commit
summary: The leader of a pair with a quorum disk is cut off while its clients write, and the other node wins the disk.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: /dev/qa, tie-breaker: n2}}
workload:
  - {id: registers, kind: state-register, clients: 16, think: 50ms..100ms, from: 2s, until: 10s}
steps:
  - {at: 3s, for: 10s, partition: [[n1], [n2]]}
expect:
  invariants: [state-agreement]
