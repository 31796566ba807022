# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The simulated operator follows the advice of the status, and L1 then demands the service.
ocf: 1
name: an-operator-confirms-a-node-whose-watchdog-is-in-doubt
summary: A node is lost while it has no watchdog, and then gets one instead of its power switch. That proves nothing, so the recovery waits for an operator.
tags: [converges, fencing, watchdog, reconfigure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", timeout: 3s}
    - {id: dog, agent: fence_watchdog, timeout: 16s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 5s, for: 25s, reconfigure: {fencing: [{id: dog, targets: []}]}}
  - {at: 15s, for: 35s, fail-device: {device: pdu}}
  - {at: 20s, power-off: n3}
  - {at: 40s, reconfigure: {fencing: [{id: pdu, targets: [n1]}]}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: waits, that: "change(n1) == 3 and not running(app)", from: 60s}
