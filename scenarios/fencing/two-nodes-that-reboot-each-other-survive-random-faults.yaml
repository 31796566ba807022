# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-nodes-that-reboot-each-other-survive-random-faults
summary: The seed chooses the faults of one minute. A fenced node gets its power back at once, and starts no death match.
tags: [chaos, fencing, two-node]
seeds: 1..50
limit: 15m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot, off-takes: 500ms..3s, delay: {alice: 0s, bob: 3s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}
    - id: web
      group:
        - {id: store, agent: "ocf:heartbeat:Dummy", monitor: 5s}
        - {id: httpd, agent: "ocf:heartbeat:Dummy", monitor: 5s}
      prefer: {alice: 100}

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
    - {id: fenced, that: "fence_attempts(any) > 0"}
