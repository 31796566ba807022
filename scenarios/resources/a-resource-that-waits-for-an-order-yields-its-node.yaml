# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-waits-for-an-order-yields-its-node
summary: The application prefers one node, and waits for a database that is disabled. The backup must run there, and not beside the application, so it runs until the database is enabled.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: INFINITY}}
    - {id: backup, agent: "ocf:heartbeat:Dummy", prefer: {n2: -INFINITY, n3: -INFINITY}}
  constraints:
    - {colocation: "backup with app", score: "-INFINITY"}
    - {order: "db then app"}

steps:
  - {at: 30s, id: enabled, config: {enable: db}}

expect:
  never:
    - {id: side-by-side, that: "running(app) and running(backup)"}
  eventually:
    - {id: backup-runs, that: "running(backup)", within: 10s, hold: 15s}
    - {id: app-runs, that: "running(app)", after: enabled, within: 10s, hold: 15s}
  sometimes:
    - {id: waits, that: "running(backup) and not running(app)"}
