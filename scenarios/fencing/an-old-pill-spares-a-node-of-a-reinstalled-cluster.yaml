# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-old-pill-spares-a-node-of-a-reinstalled-cluster
summary: All nodes are reinstalled, and the shared disk keeps a poison pill of the former cluster. A node whose clock has gone back starts above it.
tags: [fencing, watchdog]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, unplug: n3, for: 20s}
  - {at: 70s, clock-jump: {node: n3, by: -400s}}
  - {at: 80s, id: anew, disk: {node: all, how: replaced, takes: 10s}}
  - {at: 240s, power-on: all}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: joins, that: "quorate(n3)", from: 91s}
