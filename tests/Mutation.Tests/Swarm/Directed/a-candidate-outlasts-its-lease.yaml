# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-candidate-outlasts-its-lease
summary: Without fencing, n3 is cut off for longer than its lease. The log grants entries to its waiting clients and takes them back, and n3 applies both when it returns.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}
workload:
  - {id: leaders, kind: state-holder, clients: 63, keys: 32, think: 1s..1500ms, until: 27s}
steps:
  - {at: 3s, every: 8s, times: 3, for: 5s, unplug: n3}
expect:
  invariants: [lock-exclusion]
