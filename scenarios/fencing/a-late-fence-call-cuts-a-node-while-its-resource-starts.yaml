# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-late-fence-call-cuts-a-node-while-its-resource-starts
summary: A fence call outlives its daemon, and cuts the storage of a node that has returned and starts a resource. The node's next check notices that.
tags: [fencing]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing: [{id: scsi, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

agents:
  - {agent: "ocf:heartbeat:Dummy", start: 2s}

steps:
  - {at: 0s, for: 6s, fail-device: {device: scsi, how: slow, takes: 31s..34s}}
  - {at: 3s, for: 18s, unplug: n1}
  - {at: 20s, kill: {node: n2, down-for: 1s}}
  - {at: 22s, id: split, for: 13s, partition: [[n2], [n4], [n1, n3]]}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: runs, that: "done(split) and running(app)", after: split, within: 2m, hold: 20s}
  sometimes:
    - {id: is-cut, that: "not has_storage(n1)", from: 35s}
