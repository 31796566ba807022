# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the dry run ends when no step is left, and knows no timer. A fix must name the later start.
# Remedy: none is needed, as the cluster does what is configured.
ocf: 1
name: the-dry-run-of-a-leave-omits-the-end-of-a-shutdown-lock
summary: The dry run of a leave shows a resource as stopped by shutdown-lock, and omits its start after shutdown-lock-limit.
tags: [true-dry-run]
seeds: 1..50
limit: 6m
outcome: fail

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
