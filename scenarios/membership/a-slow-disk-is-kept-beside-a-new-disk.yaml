# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-disk-is-kept-beside-a-new-disk
summary: A member is lost just when a node with a new disk comes back. That vote does not count yet, so the view keeps the member with a slow disk.
tags: [disk]
seeds: 1..50

cluster:
  nodes: {count: 5}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 5s, disk: {node: n5, how: replaced, takes: 1s}}
  - {at: 5s, for: 25.5s, partition: [[n1, n2, n3, n4], [n5]]}
  - {at: 11s, power-on: n5}
  - {at: 18s, for: 10s, disk: {node: n3, how: stall}}
  - {at: 30s, id: loss, crash: {node: n4}}

expect:
  always:
    - {id: quorum, that: "quorate(n2) and owner(app) == n2", from: loss}
  eventually:
    - {id: joined, that: "quorate(n5)", after: loss, within: 20s}
  sometimes:
    - {id: lost-node-fenced, that: "fenced(n4)"}
