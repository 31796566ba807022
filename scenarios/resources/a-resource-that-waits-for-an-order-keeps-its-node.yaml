# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-waits-for-an-order-keeps-its-node
summary: The application gets one node, and waits there for a database that is disabled. The backup must run there, and not beside the application, so it stays stopped.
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

steps: []

expect:
  never:
    - {id: nothing-runs, that: "running(app) or running(backup)"}
  eventually:
    - {id: settles, that: "stable and quorate(n1)", within: 10s, hold: 4m}
  sometimes:
    - {id: free, that: "quorate(n1) and not running(app)"}
