# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-whose-watchdog-driver-fails-takes-nothing-over
summary: The watchdog driver of n2 and n3 fails for good, and n1 goes on standby. The service stays down, since neither could be fenced.
tags: [fencing, watchdog]
seeds: 1..50
limit: 15m

cluster:
  nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
  fencing:
    - {id: watchdog, agent: fence_watchdog, targets: all, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, fail-device: {device: watchdog, how: driver-error, from: n2}}
  - {at: 75s, fail-device: {device: watchdog, how: driver-error, from: n3}}
  - {at: 150s, id: standby, standby: n1}

expect:
  eventually:
    - {id: down, that: "not running(app)", after: standby, within: 10s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: ran, that: "running(app)"}
