# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-forgotten-change-is-applied-again
summary: The daemon of n3 restarts again and again before it can answer. The cluster keeps one session, so the result is forgotten when the client retries.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  properties: {client-sessions: 1}
network:
  links: [{from: n1, to: n3, latency: 200ms}]
workload:
  - {id: changes, kind: retried-changes, clients: 9, think: exp(100ms), from: 2s, until: 20s}
steps:
  - {at: 4s, every: 3s, times: 5, kill: {node: n3, down-for: 100ms}}
expect:
  invariants: [at-most-once]
