# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: orders-of-any-node-are-obeyed
summary: The order to start on n2 is lost, and a restart of n3 changes the view before it is sent again. In the new view the resource starts on n1.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  timing: {token: 5s, fast-detection: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 0s, prefer: {n1: 100}}]
agents: [{agent: "ocf:heartbeat:Dummy", start: 1s, stop: 1s}]
steps:
  - {at: 10s, every: 10s, times: 6, for: 1500ms, move: {resource: app, to: n2}}
  - {at: 10500ms, every: 10s, times: 6, for: 2s..3s, drop: {from: n1, to: n2}}
  - {at: 12s, every: 10s, times: 6, kill: {node: n3, down-for: 50ms}}
expect:
  invariants: [fence-before-takeover]
