# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-attempt-that-failed-is-given-up
summary: The owner of a resource is cut off and keeps it, and the power switch fails. No other node may start the resource.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
steps:
  - {at: 5s, for: 30s, fail-device: {device: pdu, how: error}}
  - {at: 5s, for: 30s, partition: [[n1, n2], [n3]]}
expect:
  invariants: [no-split-brain, fence-before-takeover]
