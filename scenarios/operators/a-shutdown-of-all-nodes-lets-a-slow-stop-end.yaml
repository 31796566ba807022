# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-shutdown-of-all-nodes-lets-a-slow-stop-end
summary: All nodes with a watchdog are told to leave at once. A service needs 10 s to stop, and its machine is not reset meanwhile.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}

agents: [{agent: "ocf:heartbeat:Dummy", stop: 10s}]

steps:
  - {at: 20s, id: shutdown, restart: {node: all, down-for: 1m}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  sometimes:
    - {id: all-away, that: "not up(any) and active(app) == 0", from: shutdown, until: 35s}
  eventually:
    - {id: back, that: "done(shutdown) and running(app)", after: shutdown, within: 2m, hold: 5s}
