# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the daemon of n2 returns and joins, although its poison pill has been written. The dry run takes n2 for a
# member that stays, and its watchdog resets it a moment later.
# Remedy: none is needed. The fencing was due.
ocf: 1
name: a-dry-run-counts-on-a-node-that-is-about-to-be-reset
summary: A killed daemon returns before its poison pill resets the node. A dry run in between says that Ocf goes on running there.
tags: [true-dry-run, fencing]
seeds: 1..50
limit: 2m
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: 10.0.3.1}}
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 25s, for: 13.2s, config: {disable: app}}
  - {at: 31.3s, kill: {node: n2, down-for: 2s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: killed, that: "not up(n2)"}
