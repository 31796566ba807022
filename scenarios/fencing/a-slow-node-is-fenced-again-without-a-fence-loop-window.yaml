# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-node-is-fenced-again-without-a-fence-loop-window
summary: The protection from fence loops is off, and a node keeps stalling. It is fenced from its storage again and again, and the others serve.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  timing: {fast-detection: false}
  properties: {fence-loop-window: 0s}
  fencing: [{id: scsi, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, id: load, for: 2m, slow: {node: n1, takes: "pareto(2ms, 1.1)"}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "done(load) and members == all and running(app)", after: load, within: 4m}
  sometimes:
    - {id: is-fenced, that: "fenced(n1)", from: 15s}
