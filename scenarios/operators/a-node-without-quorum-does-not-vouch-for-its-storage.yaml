# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-quorum-does-not-vouch-for-its-storage
summary: A node is cut off, and the others fence it from its storage. It checks its device only once a minute, so it calls its storage unknown.
tags: [operator, fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi, timeout: 10s}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}]

steps:
  - {at: 140s, id: cut, partition: [[n1], [n2, n3]]}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: is-cut-off, that: "not has_storage(n1)", after: cut, within: 20s}
  sometimes:
    - {id: lacks-quorum, that: "up(n1) and not quorate(n1)", from: 140s}
