# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-start-needs-no-quorum
summary: A node is cut off from the two others, and there is no fencing to wait for. Without quorum it starts nothing.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]
steps:
  - {at: 5s, for: 15s, partition: [[n1, n2], [n3]]}
expect:
  invariants: [single-dc]
