# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-watchdog-that-was-added-in-time-confirms
summary: The watchdog gets a further target, which arms it. Later that node is isolated and its power switch is broken, and its resource is recovered.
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
  - {at: 0s, reconfigure: {fencing: [{id: dog, targets: [n1, n2]}]}, for: 10s}
  - {at: 30s, fail-device: {device: pdu}, for: 60s}
  - {at: 30s, id: loss, partition: [[n1, n2], [n3]], for: 60s}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
