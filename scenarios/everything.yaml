# yaml-language-server: $schema=../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: everything
summary: The seed draws a cluster from all features, its clients, what operators do to it, and its faults. All invariants apply.
tags: [chaos, drawn-cluster]
# ./test runs the first two seeds of each range, and --release the first ten.
seeds: [1..10, 101..110, 201..210, 301..310, 401..410, 501..510, 601..610, 701..710, 801..810, 901..910, 1501200, 1510608, 3002650, 3005656, 3006316, 3007249, 9004558, 9008991, 9011834]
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
