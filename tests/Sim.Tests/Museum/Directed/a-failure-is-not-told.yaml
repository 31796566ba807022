# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failure-is-not-told
summary: A resource dies after its first monitors. A later monitor notices that, and the resource is started again.
seeds: 1..20
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 100}}]
steps:
  - {at: 10s, fail-resource: {id: app, how: die}}
expect:
  invariants: [converges]
