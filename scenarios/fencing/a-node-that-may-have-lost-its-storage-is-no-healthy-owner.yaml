# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The fencing is never confirmed, so the node joins again, and its agent finds the resource running.
ocf: 1
name: a-node-that-may-have-lost-its-storage-is-no-healthy-owner
summary: The daemon of the active node restarts, and the fence device fails right after its cut. No member says OK while the service has no storage.
tags: [no-false-ok, fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: fence_scsi}]
  resources: [{id: vg, agent: "ocf:heartbeat:LVM-activate"}]

steps:
  - {at: 30s, id: restart, kill: {node: owner(vg), down-for: 2s}}
  - {at: 31s, for: 1m, fail-device: {device: lun}}

expect:
  always:
    - {id: runs-once, that: "active(vg) <= 1"}
  recovers:
    - {id: served, that: "served(vg)", after: restart, within: 3m}
  sometimes:
    - {id: down, that: "not running(vg)", from: 40s}
