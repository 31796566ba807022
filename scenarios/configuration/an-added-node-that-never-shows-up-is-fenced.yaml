# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-added-node-that-never-shows-up-is-fenced
summary: The nodes have run for long when a node is added that does not start. It gets dc-deadtime to show up, and is fenced then.
tags: [configuration, fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  properties: {dc-deadtime: 10s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 0s, reconfigure: {without: [n4]}}
  - {at: 1s, crash: n4}
  - {at: 15s, id: add, reconfigure: {}}
  - {at: 25s, id: due, heal: all}

expect:
  always:
    - {id: has-its-time, that: "not fenced(n4)", until: due}
    - {id: db-goes-on, that: "owner(db) == n1 and quorate(n1) and ousted(n1) == 0", from: add}
  eventually:
    - {id: is-fenced, that: "fenced(n4) and stable", after: due, within: 10s}
  sometimes:
    - {id: nodes-differ, that: "change(n1) == 2 and change(n2) == 1"}
