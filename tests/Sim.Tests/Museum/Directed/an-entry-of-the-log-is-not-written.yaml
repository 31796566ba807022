# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-entry-of-the-log-is-not-written
summary: All nodes lose their power while clients write. What was committed is on the disks.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
workload:
  - {id: registers, kind: state-register, clients: 3, from: 2s, until: 10s}
steps:
  - {at: 5s, crash: {node: all, down-for: 100ms, boots-in: 100ms}}
expect:
  invariants: [state-agreement]
