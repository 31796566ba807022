# yaml-language-server: $schema=../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: everything
summary: The seed draws a cluster from all features, its clients, what operators do to it, and its faults. Every invariant is judged.
tags: [chaos, drawn-cluster]
seeds: [201..300, 4406]
limit: 30m

cluster: {drawn: {nodes: 1..6, everything: true}}

steps:
  - {at: 4s, id: swarm, for: 40s, chaos: {mean-gap: 4s}}

expect:
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  always: [{id: at-most-both-ends-of-a-migration, that: "active(g1) <= 2"}]
