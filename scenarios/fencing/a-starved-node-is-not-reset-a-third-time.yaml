# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The peer has handed its vote over and cannot catch up from so slow a node, so no other node could serve meanwhile.
ocf: 1
name: a-starved-node-is-not-reset-a-third-time
summary: One node of a pair with an arbiter leaves, and the other one becomes too slow to feed its watchdog. After two resets it leaves the watchdog unarmed, and serves once the load has ended.
tags: [fencing, watchdog, gray-failure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 10s, leave: n1}
  - {at: 19500ms, id: load, for: 5m, slow: {node: n2, takes: 100ms..400ms}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  recovers:
    - {id: served, that: "served(app)", after: load, within: 7m}
  sometimes:
    - {id: alone, that: "quorate(n2) and not up(n1)"}
