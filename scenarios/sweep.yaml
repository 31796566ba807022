# yaml-language-server: $schema=../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: sweep
summary: An even seed takes a reference architecture under everyday faults and commands, and then under one fault that lasts. An odd one makes its run of everything.yaml.
tags: [chaos, drawn-cluster]
seeds: 1..50
limit: 30m

cluster: {drawn: {nodes: 1..6, everything: true, architectures: true}}

steps:
  - {at: 4s, id: swarm, for: 40s, chaos: {mean-gap: 4s}}

expect:
  invariants: [default, served-during-faults]
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
  always: [{id: at-most-both-ends-of-a-migration, that: "active(g1) <= 2"}]
