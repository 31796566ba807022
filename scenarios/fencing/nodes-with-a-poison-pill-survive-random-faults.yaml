# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-with-a-poison-pill-survive-random-faults
summary: The seed chooses the faults of one minute. The nodes have no power switch, but a disk on which they tell each other to end.
tags: [chaos, fencing, watchdog]
seeds: [1..100, 192]
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 16s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}
    - id: web
      group:
        - {id: store, agent: "ocf:heartbeat:Dummy", monitor: 5s}
        - {id: httpd, agent: "ocf:heartbeat:Dummy", monitor: 5s}
      prefer: {n1: 100}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(app) <= 1 and active(web) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(app) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: reset, that: "down(n1) and active(web) == 1"}
