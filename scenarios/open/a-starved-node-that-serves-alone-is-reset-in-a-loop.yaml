# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the node is too slow to renew its watchdog in time, and is reset. Its peer has left, and gets no quorum when it
# returns, because the slow node has the arbiter's vote and forms no view with it.
# Remedy: end the load on the slow node.
ocf: 1
name: a-starved-node-that-serves-alone-is-reset-in-a-loop
summary: One node of a pair with an arbiter leaves, and the processor of the other one becomes slow. Its watchdog resets it again and again.
tags: [no-fence-loop, gray-failure]
seeds: 1..50
limit: 10m
outcome: fail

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
