# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-old-pill-spares-a-node-with-a-new-disk
summary: A node that was fenced by its poison pill returns with an empty data directory. That pill is spent.
tags: [fencing, watchdog]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
    - {id: pill, agent: fence_poison_pill, timeout: 20s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, fail-device: {device: pdu}, for: 15s}
  - {at: 10s, disk: {node: n2, how: replaced, takes: 6s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: rejoins, that: "member(n2)", from: 16s}
