# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: permits-expiries-and-attempts-survive-random-faults
summary: Under random faults no semaphore exceeds its limit, no entry ends before its time or outlives it, and each message of a queue gets its attempts and no more.
tags: [chaos, workload, drawn-cluster]
seeds: 1..50
limit: 20m

cluster: {drawn: {nodes: 2..5}}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: permits, kind: semaphores, clients: 5, keys: 1, think: exp(1s), from: 5s, until: 55s}
  - {id: entries, kind: transient-keys, clients: 5, think: exp(300ms), from: 5s, until: 55s}
  - {id: jobs, kind: failing-queues, clients: 6, think: exp(300ms), from: 5s, until: 55s}

steps:
  - {at: 10s, id: swarm, for: 40s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(g1) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(g1) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: much-was-agreed, that: "revision(n1) > 200"}
