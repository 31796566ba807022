# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-start-under-way-is-not-told
summary: The coordinator dies during a slow start on n3, and the resource is moved. Its successor must wait for the end of that start.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}]
steps:
  - {at: 5s, fail-resource: {id: app, action: start, how: slow, takes: 15s, node: n3}}
  - {at: 5s, move: {resource: app, to: n3}}
  - {at: 7s, move: {resource: app, to: n2}}
  - {at: 8s, for: 15s, power-off: n1}
expect:
  invariants: [no-split-brain, fence-before-takeover]
