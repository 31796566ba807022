# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a node gives itself its storage back only when nothing of its resources is left. Its agent hangs, so it cannot
# know that. The status says that it has no access to its storage, and offers no remedy that would end the wait.
# Remedy: repair the agent or reboot the node, or end the standby of its peer.
ocf: 1
name: a-node-whose-stop-hangs-stays-without-its-storage
summary: The agent of the only active node of a pair hangs. The node is fenced from its storage and stays so, also for the resources that work.
tags: [converges, fencing]
seeds: 1..50
limit: 20m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy"}
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, standby: n1}
  - {at: 20s, fail-resource: {id: app, node: n2, action: monitor, how: hang}}
  - {at: 20s, id: hang, fail-resource: {id: app, node: n2, action: stop, how: hang}}

expect:
  always:
    - {id: runs-once, that: "active(disk) <= 1"}
  recovers:
    - {id: served, that: "served(disk)", after: hang, within: 10m}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
