# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: only-the-winner-of-a-split-can-run-a-resource
summary: A pair splits, and two of its resources must not share a node. The winner can run only one of them, which is no failure to recover.
tags: [served-during-faults, fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: /dev/quorum}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: backup, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: "backup with app", score: "-INFINITY"}

steps:
  - {at: 10s, id: split, partition: [[n1], [n2]]}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1 and active(backup) <= 1"}
  recovers:
    - {id: served, that: "served(app)", after: split, within: 4m}
  sometimes:
    - {id: waits, that: "running(app) and not running(backup)", from: 2m}
