# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-on-an-empty-disk-is-offered-the-change
summary: A node misses a change, and comes back with its old file and an empty disk. It cannot ask for the change, and gets it all the same.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: away, power-off: n3}
  - {at: 10s, reconfigure: {prefer: {resource: db, node: n1}}}
  - {at: 14s, disk: {node: n3, how: replaced}}
  - {at: 15s, id: back, power-on: n3}

expect:
  always:
    - {id: db-goes-on, that: "owner(db) == n1", from: away}
  eventually:
    - {id: joins, that: "change(n3) == 1 and members == all", after: back, within: 30s, hold: 2s}
  sometimes:
    - {id: back-with-the-old-file, that: "up(n3) and change(n3) == 0 and change(n1) == 1"}
