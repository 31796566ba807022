# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-topics-of-the-cluster-survive-random-faults
summary: The seed draws a cluster of 2 to 5 nodes and the faults of 20 seconds. Programs use its components and read its topics, and all are told the same lines in one order.
tags: [chaos, workload, drawn-cluster]
seeds: 1..50
limit: 20m

cluster: {drawn: {nodes: 2..5}}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: readers, kind: cluster-topics, clients: 12, think: exp(200ms), from: 1s, until: 30s}
  - {id: members, kind: quorum-members, clients: 4, keys: 2, think: exp(200ms), from: 1s, until: 30s}
  - {id: voters, kind: voters, clients: 2, keys: 1, think: exp(1s), from: 1s, until: 30s}
  - {id: parties, kind: barrier-parties, clients: 2, keys: 1, think: exp(1s), from: 1s, until: 30s}
  - {id: workers, kind: queues, clients: 2, keys: 1, think: exp(1s), from: 1s, until: 30s}
  - {id: lockers, kind: dlm-locks, clients: 2, keys: 1, think: exp(1s), from: 1s, until: 30s}

steps:
  - {at: 5s, id: swarm, for: 20s, chaos: {mean-gap: 2s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(g1) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(g1) <= 1", after: swarm, within: 2m, hold: 5s}
  sometimes:
    - {id: much-was-agreed, that: "revision(n1) > 200"}
