# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-frozen-dependent-does-not-keep-another-node-from-leaving
summary: A frozen resource holds only the instance on its own node of the clone that it is ordered after, so another node can leave.
tags: [converges]
seeds: 1..50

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
