# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The fenced node can join only through the lossy one, and each such view is soon replaced by one with its rival.
ocf: 1
name: a-cut-link-beside-a-lossy-node-causes-no-loop-of-unfencing
summary: The link between two nodes is cut, and the links of the third one lose packets. The fenced node does not keep regaining and losing its storage.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 12m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
    - {id: port, agent: fence_ifmib, resources: [vip]}
  fencing-topology: {all: [[lun, port]]}
  resources:
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", meta: {resource-stickiness: 100}}

steps:
  - {at: 15s, id: cut, for: 6m, drop: {from: n1, to: n2, both-ways: true}}
  - {at: 25s, for: 6m, link: {from: n3, both-ways: true, loss: 35%}}

expect:
  always:
    - {id: runs-once, that: "active(vip) <= 1"}
  eventually:
    - {id: starts, that: "running(vip)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n1) or fenced(n2)", from: cut}
