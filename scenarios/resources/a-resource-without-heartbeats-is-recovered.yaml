# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-without-heartbeats-is-recovered
summary: The node stands still for longer than the heartbeat timeout, which is no failure. Later the heartbeats of the resource stop.
tags: [agent, watch]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, watch: {heartbeat-timeout: 400ms}, prefer: {n1: 100}}

steps:
  - {at: 15s, pause: n1, for: 500ms}
  - {at: 20s..22s, id: dies, fail-resource: {id: app, how: die}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: restarted, that: "running(app) and failcount(app) == 1", after: dies, within: 1500ms, hold: 5s}
  sometimes:
    - {id: dead, that: "active(app) == 0 and failcount(app) == 0", from: dies}
