# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-started-group-leaves-a-node-whose-fence-device-errs
summary: The daemons restart while a group is half started, and their fence device reports errors. No node may start the rest of the group, so its first member stops until the device is repaired.
tags: [fencing]
seeds: 1..50
limit: 6m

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
