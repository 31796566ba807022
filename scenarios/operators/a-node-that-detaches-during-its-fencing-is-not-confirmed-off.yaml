# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-detaches-during-its-fencing-is-not-confirmed-off
summary: An operator fences a node under maintenance, which detaches and stops its watchdog while the heuristic runs. The wait for that watchdog confirms nothing.
tags: [operator, watchdog]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: uplink, agent: fence_heuristics_ping, off-takes: 3s}
    - {id: watchdog, agent: fence_watchdog, timeout: 30s}
  fencing-topology: {all: [[uplink, watchdog]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}

steps:
  - {at: 10s, id: hands-off, for: 15s, maintenance: n3}
  - {at: 15s, fence: n3}
  - {at: 16s, restart: {node: n3, down-for: 90s}}

expect:
  always:
    - {id: left-alone, that: "owner(app) == n3 and not fenced(n3)", from: hands-off, until: 100s}
  sometimes:
    - {id: detached, that: "not up(n3) and owner(app) == n3"}
  eventually:
    - {id: together, that: "members == all and running(app)", after: hands-off, within: 180s}
