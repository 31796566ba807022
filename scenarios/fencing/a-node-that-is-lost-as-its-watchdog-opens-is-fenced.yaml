# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A feed is left out while the driver has yet to end the first call. That is no failure to arm the watchdog.
ocf: 1
name: a-node-that-is-lost-as-its-watchdog-opens-is-fenced
summary: The driver of a watchdog is slow to open, and its node is lost meanwhile. Recovery needs no operator.
tags: [converges, fencing, watchdog]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 500ms}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, crash: {node: n3, down-for: 1s, boots-in: 2s}}
  - {at: 5s, fail-device: {device: dog, from: n3, how: driver-slow, takes: 2s}, for: 10s}
  - {when: "quorate(n3)", from: 6s, after: 1s, power-off: n3}
  - {at: 20s, id: outage, crash: {node: [n1, n2], down-for: 1s, boots-in: 2s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: lost, that: "down(n3) and quorate(n1)", from: outage}
