# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-follows-the-fenced-half-and-is-fenced-too
summary: A pair splits, and a remote node that reaches both halves attaches to the one that is being fenced from its storage. The other half then fences the healthy remote node.
tags: [no-needless-fencing, two-node, remote]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  timing: {consensus: 3s}
  fencing:
    - {id: san, agent: fence_scsi, off-takes: 4s, delay: {n1: 10s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, drop: {from: n2, to: n1}, for: 60s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: half-fenced, that: "not has_storage(n1)"}
