# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-dry-run-of-a-leave-shows-the-end-of-a-shutdown-lock
summary: The dry run of a leave shows that a resource stops by shutdown-lock, and that it starts elsewhere after shutdown-lock-limit.
tags: [true-dry-run]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  properties: {shutdown-lock: true, shutdown-lock-limit: 20s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 20s, id: leave, leave: n1}
  - {at: 120s, power-on: all}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: locked, that: "not running(app)", from: leave}
