# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: app on n1 has lost its ticket and is frozen, so its stop is impossible (StepPlanner.LeaveAlone). The order makes
# the stop of every instance of base wait for it, also that on n3. A fix must let a leaving node stop an instance while
# others remain. Remedy: grant the ticket again, or let n1 leave too.
ocf: 1
name: a-frozen-dependent-keeps-another-node-from-leaving
summary: A node that is asked to leave never does, and the status gives no reason.
tags: [converges]
seeds: 1..50
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: base, agent: "ocf:heartbeat:Dummy", clone: {}}
    - {id: other, agent: "ocf:heartbeat:Dummy", clone: {}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
  constraints:
    - {ticket: "app needs site", loss-policy: freeze}
    - {order: "base then app"}

steps:
  - {at: 3s, grant: {ticket: site}}
  - {at: 10s, revoke: {ticket: site}}
  - {at: 15s, leave: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: ran, that: "running(app)"}
