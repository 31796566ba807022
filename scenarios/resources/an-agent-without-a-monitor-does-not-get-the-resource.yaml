# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-agent-without-a-monitor-does-not-get-the-resource
summary: The probe on n1 exits with 3, so n1 is stopped to be safe and never starts the resource that prefers it.
tags: [failures]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 0s, id: begin, fail-resource: {id: app, node: n1, action: monitor, rc: 3, count: 1}}

expect:
  never:
    - {id: not-there, that: "owner(app) == n1"}
  eventually:
    - {id: runs, that: "running(app)", after: begin, within: 20s, hold: 10s}
  sometimes:
    - {id: elsewhere, that: "running(app) and member(n1)", from: begin}
