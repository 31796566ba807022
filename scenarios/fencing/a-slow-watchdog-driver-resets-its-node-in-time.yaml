# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-watchdog-driver-resets-its-node-in-time
summary: Each feed of a watchdog takes seconds, and the node loses its network. A feed that lands late does not keep it running beside its successor.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing: [{id: dog, agent: fence_watchdog, timeout: 16s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 5s, for: 25s, fail-device: {device: dog, how: driver-slow, takes: 100ms..3s, from: n3}}
  - {at: 6s..10s, id: lost, for: 40s, unplug: n3}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: moves, that: "running(app) and owner(app) != n3", after: lost, within: 35s}
  sometimes:
    - {id: reset, that: "down(n3)", from: lost}
