# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# One member has heard the last incarnation of x1, which has not reported its watchdog. The other member takes its word.
ocf: 1
name: a-remote-node-that-dies-as-a-member-restarts-is-fenced
summary: The process of a remote node dies while one of two members restarts. Its watchdog counts, and its resources are recovered.
tags: [converges, watchdog, fencing]
seeds: 1..50
limit: 4m

cluster:
  nodes: {n1: {zone: east}, n2: {zone: west}, x1: {remote: true}}
  properties: {fencing-timeout: 1ms}
  fencing: [{id: dog, agent: fence_watchdog, timeout: 20s}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

workload:
  - {id: watchers, kind: leave-watchers, clients: 5, think: exp(2s), until: 40s}

steps:
  - {at: 10s, kill: {node: x1}}
  - {at: 10s, restart: {node: [n2]}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: lost, that: "down(x1)"}
