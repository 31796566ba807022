# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stop-may-wait-for-a-slow-monitor
summary: A node loses quorum for a moment while a monitor is slow. The stop waits for that monitor until after quorum is back, and L2 judges it as of its decision.
tags: [quorum]
seeds: 1..50
limit: 6m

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
