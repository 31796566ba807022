# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: Unfencing.OnReply keeps the access open when a check fails, and reports no finding for that.
ocf: 1
name: a-failing-storage-check-leaves-the-health-ok
summary: A restarted node is cut from its storage, and the device then fails. The node's checks of its access fail, and the health stays OK.
tags: [no-false-ok]
seeds: 79112351..79112400
limit: 2m
outcome: fail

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
