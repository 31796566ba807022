# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: transactions-that-name-a-group-survive-random-faults
summary: Transactions need the quorum of voting groups whose voters come and go, while the seed chooses the faults of 20 seconds. Each ends in all stores in the same way.
tags: [chaos, workload]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: programs, kind: group-transactions, clients: 10, keys: 2, think: exp(200ms), from: 1s, until: 30s}
  - {id: voters, kind: voters, clients: 5, keys: 2, think: exp(300ms), from: 1s, until: 30s}

steps:
  - {at: 5s, id: swarm, for: 20s, chaos: {mean-gap: 2s, then: heal-core}}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(app) <= 1", after: swarm, within: 2m, hold: 5s}
  sometimes:
    - {id: some-were-committed, that: "commits(n1) > 5"}
