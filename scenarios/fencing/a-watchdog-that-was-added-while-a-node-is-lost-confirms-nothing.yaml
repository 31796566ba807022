# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-watchdog-that-was-added-while-a-node-is-lost-confirms-nothing
summary: n3 hangs with its resource, and its power switch is broken. It has never armed the watchdog that an operator adds, so the others wait.
tags: [fencing, watchdog, reconfigure]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pdu, agent: "sim:power-switch", timeout: 3s}
    - {id: dog, agent: fence_watchdog, timeout: 16s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 0s, reconfigure: {fencing: [{id: dog, targets: []}]}, for: 20s}
  - {at: 10s, fail-device: {device: pdu}, for: 100s}
  - {at: 10s, pause: n3, for: 100s}
  - {at: 50s, kill: {node: [n1, n2], down-for: 100ms}}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  sometimes:
    - {id: waits, that: "change(n1) == 2 and hampered(n3) and owner(app) == n3", from: 100s}
  eventually:
    - {id: starts, that: "running(app)", within: 30s}
