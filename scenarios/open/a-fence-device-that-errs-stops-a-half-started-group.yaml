# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a node whose device does not say whether it has its storage keeps what runs, and is banned for what does not
# (LocalResources). A group keeps off each node that is banned for one member (Wishes.AddBans), so the member
# that runs is stopped. The checker knows no such cause. A fix must leave that member alone, or count the cause.
# Remedy: repair the device.
ocf: 1
name: a-fence-device-that-errs-stops-a-half-started-group
summary: The daemons restart while a group is half started, and their fence device reports errors. No node may start the rest of the group, so its healthy first member is stopped.
tags: [no-needless-fencing, fencing]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - id: web
      group:
        - {id: disk, agent: "ocf:heartbeat:Dummy"}
        - {id: app, agent: "ocf:heartbeat:Dummy"}
      prefer: {n1: 100}

steps:
  - {at: 0s, fail-resource: {id: disk, action: start, how: slow, takes: 2s}, for: 1s}
  - {at: 2s, fail-device: {device: lun}, for: 20s}
  - {at: 2s, id: restart, kill: {node: all, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(disk) <= 1"}
  eventually:
    - {id: starts, that: "running(disk)", within: 10s}
  sometimes:
    - {id: half, that: "running(disk) and not running(app)", from: restart}
