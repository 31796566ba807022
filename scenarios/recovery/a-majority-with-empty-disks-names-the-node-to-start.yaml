# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The wait offers no recovery, which nodes without data would refuse.
ocf: 1
name: a-majority-with-empty-disks-names-the-node-to-start
summary: Two of three nodes get empty disks while the third is fenced. They have no quorum, and the status names the node to start.
tags: [converges, disk]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 10s, for: 30s, partition: [[n1, n2], [n3]]}
  - {at: 25s, disk: {node: [n1, n2], how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
