# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: transactions-survive-random-faults
summary: Programs on five nodes run transactions over three stores and die at any point, while the seed chooses the faults of one minute.
tags: [chaos, workload]
seeds: 51..150
limit: 15m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
    - {id: boards, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: programs, kind: transactions, clients: 15, keys: 3, think: exp(300ms), from: 5s, until: 2m}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(app) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: much-was-committed, that: "commits(n1) > 20"}
    - {id: fenced, that: "fenced(any)"}
