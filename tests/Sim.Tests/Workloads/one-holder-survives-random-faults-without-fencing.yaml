# yaml-language-server: $schema=../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-holder-survives-random-faults-without-fencing
summary: Locks and leads have one holder among random faults, on three nodes without fencing.
tags: [chaos, workload]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}

workload:
  - {id: lockers, kind: dlm-locks, clients: 6, keys: 2, think: exp(1s), until: 40s}
  - {id: leaders, kind: state-holder, clients: 6, keys: 2, think: exp(3s), until: 40s}

steps:
  - {at: 5s, id: swarm, for: 35s, chaos: {mean-gap: 4s}}

expect:
  always:
    - {id: locks-are-bounded, that: "locks(all) < 100"}
  eventually:
    - {id: over, that: "done(swarm) and locks(any) == 0", after: swarm, within: 4m, hold: 2s}
  sometimes:
    - {id: told, that: "ousted(any) > 0"}
