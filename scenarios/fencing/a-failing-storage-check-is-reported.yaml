# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failing-storage-check-is-reported
summary: A restarted node is cut from its storage, and the device then fails. The node warns for as long as its checks fail.
tags: [fencing]
seeds: 79112351..79112400
limit: 2m

cluster:
  nodes: [n1, n2]
  timing: {token: 100ms}
  fencing: [{id: scsi, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, terminate: n1}
  - {at: 1002ms, kill: {node: n1, down-for: 1ms}}
  - {at: 2s, for: 20s, fail-device: {device: scsi}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 100s}
  sometimes:
    - {id: is-cut, that: "not has_storage(n1)"}
