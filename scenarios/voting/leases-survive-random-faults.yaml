# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: leases-survive-random-faults
summary: Leaders with a lease renew it, resign and hang, while the seed chooses the faults of 20 seconds. No election has two leaders, and the tokens grow.
tags: [chaos, workload]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 2s..5s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: leaders, kind: leases, clients: 3, keys: 1, think: exp(300ms), from: 2s, until: 25s}

steps:
  - {at: 5s, id: swarm, for: 20s, chaos: {mean-gap: 2s, then: heal-core}}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: goes-on, that: "done(swarm) and quorate(majority)", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: many-were-renewed, that: "revision(n1) > 60"}
