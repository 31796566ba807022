# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-of-most-watchdog-nodes-ends
summary: Four of six nodes with watchdogs restart at once, and are back within a token. The nodes do not go on leaving in turns.
tags: [operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5, n6]
  timing: {token: 5s}
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 2m}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, id: restart, restart: {node: [n1, n2, n3, n4], down-for: 1s}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  eventually:
    - {id: back, that: "done(restart) and members == all and running(app)", after: restart, within: 2m, hold: 30s}
  sometimes:
    - {id: away, that: "not up(n1)", from: restart}
