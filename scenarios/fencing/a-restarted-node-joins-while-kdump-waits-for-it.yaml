# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-node-joins-while-kdump-waits-for-it
summary: The daemon of a node restarts while fence_kdump waits for it. That device switches nothing, so the node joins at once and is not switched off.
tags: [fencing, arbiter, kdump]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {votes: 3}}
  quorum: {device: {host: judge, algorithm: lms}}
  fencing:
    - {id: dump, agent: fence_kdump, timeout: 10s}
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, id: restart, kill: {node: n2, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: stays-on, that: "powered(n2)"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: joins, that: "done(restart) and members == all", after: restart, within: 5s, hold: 20s}
  sometimes:
    - {id: awaited, that: "fence_attempts(n2) > 0"}
