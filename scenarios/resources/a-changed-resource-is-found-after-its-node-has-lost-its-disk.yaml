# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-changed-resource-is-found-after-its-node-has-lost-its-disk
summary: A node gets an empty data directory while it runs a service with parameters that the cluster file no longer has. It still stops that copy first.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 3s, id: maintenance, for: 20s, maintenance-mode: true}
  - {at: 7s, edit: resource update app port=2}
  - {at: 14s, disk: {node: n1, how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: old-copy-stops, that: "not running(app)", from: 23s}
  eventually:
    - {id: runs, that: "done(maintenance) and running(app)", within: 60s, hold: 10s}
