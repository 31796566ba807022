# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-a-hanging-device-has-cut-off-is-reported
summary: An operator fences n1, and the device hangs after it has cut the storage. Until n1 notices that, the health is not OK and nobody says that n1 has its storage.
tags: [fencing, storage]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi, targets: all}
  resources:
    - {id: fs, agent: "ocf:heartbeat:Filesystem", meta: {resource-stickiness: 100}}

steps:
  - {at: 15s, id: fence, fence: n1}
  - {at: 16.6s, for: 30s, fail-device: {device: lun, how: hang}}
  - {at: 200s, fence: n3}
  - {at: 201.6s, for: 8s, fail-device: {device: lun, how: hang}}

expect:
  sometimes:
    - {id: cut-off, that: "member(n1) and not running(fs)", from: fence}
  always:
    - {id: runs-once, that: "active(fs) <= 1"}
  eventually:
    - {id: starts, that: "running(fs)", within: 14s}
