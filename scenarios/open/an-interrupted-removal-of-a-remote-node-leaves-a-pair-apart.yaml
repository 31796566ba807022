# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n2 may apply the removal only when x1 is off, and tells it to leave. No member with quorum has attached x1, so it
# ignores that (RemovalGuard.OnRemoved). n1 has applied the removal, and keeps n2 out.
# Remedy: switch x1 off, restart Ocf on n2, and run `ocf fence confirm x1` there.
ocf: 1
name: an-interrupted-removal-of-a-remote-node-leaves-a-pair-apart
summary: One node of a pair restarts just before it applies the removal of a remote node. Then its peer restarts, and the remote node is started again. The pair forms no view, and its service stops.
tags: [converges, reconfigure]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  timing: {token: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, reconfigure: {without: [x1]}}
  - {when: "change(n1) > change(n2)", kill: {node: n2, down-for: 1ms}}
  - {after: 300ms, kill: {node: [n1, x1], down-for: 1ms}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n2) and change(n2) < change(n1)", from: 10s}
