# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-fencing-is-not-repeated
summary: The owner of a resource loses its power, and the power switch fails for a while. A later attempt lets the resource run again.
seeds: 1..20
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
steps:
  - {at: 5s, for: 10s, fail-device: {device: pdu, how: error}}
  - {at: 5s, power-off: n3}
expect:
  invariants: [converges]
