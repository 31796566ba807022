# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: at-level-2-an-interrupted-removal-leaves-nodes-apart
summary: At protocol level 2 a node crashes just before it applies the removal of another. The two remaining nodes never form a view again, and the service stays down.
tags: [converges, reconfigure, watchdog]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s, fast-detection: true}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 40s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}}
  - {when: "down(n2)", after: 2s, crash: {node: n1, down-for: 1s, boots-in: 4s}}
  - {after: 5s, restart: {node: n2, join-timeout: 1s}}
  - {after: 2s, unplug: n1, for: 3s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n1) and change(n1) < change(n3)"}
