# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cluster-is-not-calm-while-a-pill-is-pending
summary: A killed daemon returns before its poison pill resets the node. The reset is no effect of a command in between, so its dry run need not predict it.
tags: [true-dry-run, fencing]
seeds: 1..50
limit: 2m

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
