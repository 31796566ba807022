# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-answer-of-another-life-counts
summary: n2 restarts unheard while the coordinator proposes a view. The first packet of its new incarnation to arrive accepts the proposal to the old one.
seeds: 1..20
limit: 3m
cluster:
  nodes: [n1, n2, n3]
  timing: {token: 5s, fast-detection: true}
steps:
  - {at: 10s, every: 10s, times: 6, for: 1500ms..2500ms, drop: {from: n2, to: [n1, n3]}}
  - {at: 10s, every: 10s, times: 6, kill: {node: [n2, n3], down-for: 50ms}}
expect:
  invariants: [view-agreement]
