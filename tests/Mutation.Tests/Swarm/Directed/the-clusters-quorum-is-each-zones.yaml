# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-clusters-quorum-is-each-zones
summary: The zone east loses two of its three nodes, and the cluster keeps its quorum. The resource of that zone must not start on the last one.
seeds: 1..20
limit: 1m
cluster:
  nodes: {e1: {zone: east}, e2: {zone: east}, e3: {zone: east}, n1: {zone: north}, w1: {zone: west}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", meta: {quorum-scope: east}, prefer: {e1: 100}}]
steps:
  - {at: 5s, for: 15s, power-off: [e1, e2]}
expect:
  invariants: [single-dc]
