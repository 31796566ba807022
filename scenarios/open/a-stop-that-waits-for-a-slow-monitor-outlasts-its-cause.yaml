# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the stop follows from the loss of quorum, and waits for the monitor that is under way. The checker takes a
# cluster with only recurring monitors for being at rest (Settling), so the cause has ended when the stop begins.
# A fix must count a monitor for which a stop waits, or have the node drop a stop whose cause is over.
# Remedy: none is needed, as the service starts again at once.
ocf: 1
name: a-stop-that-waits-for-a-slow-monitor-outlasts-its-cause
summary: A node loses quorum for a moment while a monitor is slow. The stop waits for that monitor, and so interrupts the service seconds after quorum is back.
tags: [no-needless-fencing, quorum]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, clone: {}}

steps:
  - {at: 5s, fail-resource: {id: app, node: n2, action: monitor, how: slow, takes: 12s}, for: 2s}
  - {at: 7s, id: loss, unplug: n2, for: 1s}
  - {at: 25s, power-on: all}

expect:
  always:
    - {id: bounded, that: "active(app) <= 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: lost, that: "not quorate(n2)", from: loss}
