# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-earlier-fencing-counts-for-every-life
summary: n3 is fenced, returns, runs the resource again, and is cut off a second time. The first fencing says nothing about its new incarnation.
seeds: 1..20
limit: 2m
cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
steps:
  - {at: 5s, for: 10s, power-off: n3}
  - {at: 40s, for: 10s, partition: [[n1, n2], [n3]]}
expect:
  invariants: [no-split-brain, fence-before-takeover]
