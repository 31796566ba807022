# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: every-holder-is-a-witness
summary: Nodes restart again and again while their clients write the values of locks. A reader beside a lost writer must be told that its copy may be old.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
workload:
  - {id: programs, kind: dlm-locks, clients: 45, keys: 15, think: exp(300ms), from: 2s, until: 44s}
steps:
  - {at: 3s, every: 1s, times: 40, kill: {node: random, down-for: 100ms}}
expect:
  invariants: [lock-exclusion]
