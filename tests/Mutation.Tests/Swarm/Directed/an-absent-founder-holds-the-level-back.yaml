# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-absent-founder-holds-the-level-back
summary: One node of a new cluster never starts. The others promote a database, which needs the replicated state.
seeds: 1..20
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}]
steps:
  - {at: 0s, power-off: n3}
expect:
  invariants: [converges]
