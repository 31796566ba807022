# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: messages-do-not-wait-for-the-disk
summary: All disks are slow, and all nodes lose power again and again. What a node has promised must be on its disk.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
workload:
  - {id: registers, kind: state-register, clients: 3, from: 2s, until: 30s}
steps:
  - {at: 3s, disk: {node: all, how: slow, takes: 500ms}}
  - {at: 5s, every: 5s, times: 5, crash: {node: all, down-for: 100ms, boots-in: 100ms}}
expect:
  invariants: [view-agreement, state-agreement]
