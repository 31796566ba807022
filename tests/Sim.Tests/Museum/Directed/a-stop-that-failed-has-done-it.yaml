# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stop-that-failed-has-done-it
summary: A resource is moved, and its stop fails. It may start on the other node only after a fencing.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}, stop-timeout: 2s}]
steps:
  - {at: 5s, fail-resource: {id: app, action: stop, how: fail, node: n3}}
  - {at: 5s, for: 10s, move: {resource: app, to: n2}}
expect:
  invariants: [no-split-brain, fence-before-takeover]
