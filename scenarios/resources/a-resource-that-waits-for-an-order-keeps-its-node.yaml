# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-waits-for-an-order-keeps-its-node
summary: The application gets the only node, and waits there for a database that is disabled. The backup must not run beside the application, so it stays stopped.
tags: [placement]
seeds: 1..5
limit: 5m

cluster:
  nodes: [n1]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: backup, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: "backup with app", score: "-INFINITY"}
    - {order: "db then app"}

steps: []

expect:
  never:
    - {id: nothing-runs, that: "running(app) or running(backup)"}
