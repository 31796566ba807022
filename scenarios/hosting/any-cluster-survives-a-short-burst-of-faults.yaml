# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: any-cluster-survives-a-short-burst-of-faults
summary: The seed draws a cluster of 2 to 9 nodes, and then the faults of 15 s. The run is short, so a search tries many clusters.
tags: [chaos, drawn-cluster]
seeds: 1..50
limit: 20m

cluster: {drawn: {nodes: 2..9}}

network:
  default: {latency: "pareto(300us, 1.1)", loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 12s, id: swarm, for: 15s, chaos: {mean-gap: 2s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(g1) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(g1) <= 1", after: swarm, within: 2m, hold: 2s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
