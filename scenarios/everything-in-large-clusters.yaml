# yaml-language-server: $schema=../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: everything-in-large-clusters
summary: The swarm over all features with seven to nine members. It is a file of its own because each run takes several times as long.
tags: [chaos, drawn-cluster]
seeds: [1..30, 71..90]
limit: 30m

cluster: {drawn: {nodes: 7..9, everything: true}}

steps:
  - {at: 4s, id: swarm, for: 40s, chaos: {mean-gap: 4s}}

expect:
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  always: [{id: at-most-both-ends-of-a-migration, that: "active(g1) <= 2"}]
