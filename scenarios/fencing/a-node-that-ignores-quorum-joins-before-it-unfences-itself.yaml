# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-ignores-quorum-joins-before-it-unfences-itself
summary: With no-quorum-policy ignore a node still waits for a view in which it can announce its restart, so it is not fenced for that.
tags: [fencing]
seeds: 71..120
limit: 10m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  properties: {no-quorum-policy: ignore}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 5s, id: loss, crash: {node: n3, down-for: 1s, boots-in: 1s..3s}}
  - {at: 5s, crash: {node: n4, down-for: 1s, boots-in: 2s..6s}}

expect:
  always:
    - {id: runs-once-each, that: "active(app) <= 5"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
