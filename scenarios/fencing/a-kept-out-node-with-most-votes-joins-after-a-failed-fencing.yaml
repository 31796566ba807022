# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-kept-out-node-with-most-votes-joins-after-a-failed-fencing
summary: A restarted node with most votes is kept out while a power switch hangs, and refuses its silent peer. It takes that back when the peer does, and joins before the next attempt.
tags: [fencing, arbiter]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {votes: 3}}
  quorum: {device: {host: judge, algorithm: lms}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", timeout: 10s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, fail-device: {device: pdu, how: hang, count: 1}}
  - {at: 3s, id: restart, kill: {node: n2, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: stays-on, that: "powered(n2)"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: joins, that: "done(restart) and members == all", after: restart, within: 15s, hold: 20s}
  sometimes:
    - {id: awaited, that: "fence_attempts(n2) > 0"}
