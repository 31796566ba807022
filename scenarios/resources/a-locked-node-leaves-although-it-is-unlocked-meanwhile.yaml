# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-locked-node-leaves-although-it-is-unlocked-meanwhile
summary: n2 begins to leave for its lock, and waits for a silent client. A leave cannot be undone, so the lock explains the stops long after the unlock.
tags: [resources]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}

workload:
  - {id: watchers, kind: leave-watchers, clients: 5, think: exp(1s), from: 1s, until: 60s}

steps:
  - {at: 4s, for: 1s, id: lock, lock-node: {node: n2, then-start: true}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 5"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: has-left, that: "not up(n2)", from: 10s}
