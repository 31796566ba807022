# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-group-forgets-its-first-primary
summary: Two nodes get new disks by turns, while many process groups form their first primaries.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2]
workload:
  - {id: members, kind: quorum-members, clients: 64, keys: 64, until: 10s}
steps:
  - {at: 1s, every: 2s, times: 5, disk: {node: n1, how: replaced, takes: 100ms}}
  - {at: 2s, every: 2s, times: 4, disk: {node: n2, how: replaced, takes: 100ms}}
expect:
  invariants: [group-quorum]
