# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-of-three-quorum-disks-are-enough-at-the-first-start
summary: One of three quorum disks is down from the start. A vote needs two, so the pair survives the loss of a node.
tags: [quorum-disk]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: [/dev/qa, /dev/qb, /dev/qc]}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 0s, fail-witness: {name: /dev/qc}}
  - {at: 60s, id: crash, power-off: n1}

expect:
  eventually:
    - {id: failover, that: "owner(app) == n2", after: crash, within: 60s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: alone, that: "quorate(n2) and members(n2) == [n2]"}
