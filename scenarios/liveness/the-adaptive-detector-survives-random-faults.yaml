# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-adaptive-detector-survives-random-faults
summary: Five nodes with the adaptive detector go through random faults, which come after the links have been quiet. Every promise holds.
tags: [chaos]
seeds: 1..50
limit: 15m

cluster:
  nodes: {count: 5}
  components: {liveness: adaptive}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}]

steps:
  - {at: 30s, id: swarm, for: 60s, chaos: {mean-gap: 4s}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: over, that: "done(swarm) and active(app) <= 1", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
