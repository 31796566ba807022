# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-is-not-written
summary: All daemons restart again and again while process groups have primaries. Each group goes on from its last one.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
workload:
  - {id: members, kind: quorum-members, clients: 24, keys: 12, until: 15s}
steps:
  - {at: 3s, every: 3s, times: 3, kill: {node: all, down-for: 100ms}}
expect:
  invariants: [group-quorum]
