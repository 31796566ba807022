# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-node-is-kept-out-until-it-is-fenced
summary: The daemon of a node restarts while fence_kdump waits for it. The node is kept out of the view, and is switched off once kdump has timed out, although it is healthy again.
tags: [no-needless-fencing, arbiter, kdump]
seeds: 1..50
limit: 6m
outcome: fail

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
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: kept-out, that: "up(n2) and not member(n2)", from: restart}
