# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-keeps-stalling-tries-again-after-each-window
summary: A node stalls now and then for a long time. After its second fencing it stays out, and returns only once in each fence-loop-window.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 45m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s, fast-detection: false}
  fencing: [{id: scsi, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, id: load, for: 24m, slow: {node: n1, takes: "pareto(6ms, 1.1)"}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "done(load) and members == all and running(app)", after: load, within: 44m}
  sometimes:
    - {id: is-fenced, that: "fenced(n1)", from: 15s}
