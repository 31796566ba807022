# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: after the restart no member has the report of x1 that its watchdog is armed, so no wait proves that it is off.
# Remedy: start Ocf on x1, or switch it off and run `ocf fence confirm x1`.
ocf: 1
name: a-remote-node-that-dies-as-a-member-restarts-is-not-fenced
summary: The process of a remote node dies while one of two members restarts. Its watchdog does not count, and recovery waits.
tags: [converges, watchdog, fencing]
seeds: 1..50
limit: 4m
outcome: fail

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
