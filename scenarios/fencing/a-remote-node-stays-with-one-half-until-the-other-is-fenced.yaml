# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-stays-with-one-half-until-the-other-is-fenced
summary: A pair splits, and a remote node reaches both halves. The half that is being fenced from its storage does not take it from the winner, so it is not fenced.
tags: [two-node, remote]
seeds: 1..50
limit: 6m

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
    - {id: remote-keeps-storage, that: "has_storage(x1)", from: 5s}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: half-fenced, that: "not has_storage(n1)"}
