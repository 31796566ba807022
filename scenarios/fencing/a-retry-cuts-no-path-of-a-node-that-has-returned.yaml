# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A retry first asks the devices which paths are open. Their answers may come when the request is out of date.
ocf: 1
name: a-retry-cuts-no-path-of-a-node-that-has-returned
summary: The first try to fence a node fails, and the devices are slow in the next. The node returns while they are being asked.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
    - {id: port, agent: fence_ifmib, resources: [vip]}
  fencing-topology: {all: [[lun, port]]}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", prefer: {n3: 100}}

steps:
  - {at: 19s, for: 4s, fail-device: {device: lun, how: error}}
  - {at: 19s, for: 4s, fail-device: {device: port, how: error}}
  - {at: 20s, id: split, for: 6s..12s, partition: [[n3], [n1, n2]]}
  - {at: 23s, for: 20s, fail-device: {device: port, how: slow, takes: 6s}}

expect:
  always:
    - {id: runs-once, that: "active(vip) <= 1"}
  recovers:
    - {id: served, that: "served(vip) and members == all", after: split, within: 3m}
  sometimes:
    - {id: asked, that: "fence_attempts(n3) > 0"}
