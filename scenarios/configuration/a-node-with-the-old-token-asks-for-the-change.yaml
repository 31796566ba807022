# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-the-old-token-asks-for-the-change
summary: A node is off while the token grows tenfold. With its old token it finds no lasting contact, so it asks for the change, and joins.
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
  - {at: 10s, reconfigure: {token: 10s}}
  - {at: 65s, id: back, power-on: n3}

expect:
  always:
    - {id: db-goes-on, that: "owner(db) == n1", from: away}
  eventually:
    - {id: joins, that: "change(n3) == 1 and members == all", after: back, within: 40s, hold: 10s}
  sometimes:
    - {id: back-with-the-old-file, that: "up(n3) and change(n3) == 0 and change(n1) == 1"}
