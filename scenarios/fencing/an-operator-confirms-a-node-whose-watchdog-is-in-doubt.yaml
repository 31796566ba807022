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
    - {id: dog, agent: fence_watchdog, timeout: 16s, targets: [n1, n2]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, for: 30s, fail-device: {device: pdu}}
  - {at: 11s, power-off: n3}
  - {at: 20s, reconfigure: {fencing: [{id: pdu, targets: [n1]}, {id: dog, targets: [n1, n2, n3]}]}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: waits, that: "change(n1) == 1 and not running(app)", from: 50s}
