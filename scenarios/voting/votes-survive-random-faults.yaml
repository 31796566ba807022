# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: votes-survive-random-faults
summary: The seed draws a cluster of 2 to 5 nodes and the faults of 40 seconds. Programs apply, propose, vote and die, and all are told the same results.
tags: [chaos, workload, drawn-cluster]
seeds: 1..50
limit: 20m

cluster: {drawn: {nodes: 2..5}}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: programs, kind: voters, clients: 14, keys: 4, think: exp(300ms), from: 5s, until: 55s}

steps:
  - {at: 10s, id: swarm, for: 40s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(g1) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(g1) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: much-was-agreed, that: "revision(n1) > 300"}
