# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stopped-watchdog-confirms-no-fencing
summary: A node with a watchdog detaches, its maintenance ends, and the others reboot. No second copy starts. Once the node is back, its watchdog counts again.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 10}}

steps:
  - {at: 10s, id: hands-off, for: 15s, maintenance: n1}
  - {at: 15s, restart: {node: n1, down-for: 150s}}
  - {at: 70s, crash: {node: [n2, n3], down-for: 1s}}
  - {at: 180s, id: lost, power-off: n1}

expect:
  always:
    - {id: left-alone, that: "owner(app) == n1 and not fenced(n1)", from: hands-off, until: 179s}
  sometimes:
    - {id: detached, that: "not up(n1) and owner(app) == n1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n1", after: lost, within: 60s, hold: 5s}
