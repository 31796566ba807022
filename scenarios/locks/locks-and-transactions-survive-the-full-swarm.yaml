# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: locks-and-transactions-survive-the-full-swarm
summary: Locks, values, deadlocks and transactions on five nodes under all kinds of fault, short enough for 100,000 seeds.
tags: [chaos, workload]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: lockers, kind: dlm-locks, clients: 12, keys: 2, think: exp(200ms), from: 2s, until: 20s}
  - {id: committers, kind: transactions, clients: 4, keys: 2, think: exp(300ms), from: 2s, until: 20s}
  - {id: appenders, kind: store-transactions, clients: 3, keys: 3, think: exp(300ms), from: 2s, until: 20s}

steps:
  - {at: 4s, id: swarm, for: 12s, chaos: {mean-gap: 3s, then: heal-core}}

expect:
  always:
    - {id: nothing-piles-up, that: "locks(any) <= 100"}
  eventually:
    - {id: nothing-stays-locked, that: "done(swarm) and locks(any) == 0", after: swarm, within: 4m, hold: 2s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
    - {id: a-deadlock-is-ended, that: "deadlocks(any) > 0"}
    - {id: committed, that: "commits(any) > 1"}
    - {id: prepared-in-a-store, that: "prepared(any) > 0"}
