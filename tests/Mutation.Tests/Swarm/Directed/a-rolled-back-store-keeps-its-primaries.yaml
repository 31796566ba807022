# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rolled-back-store-keeps-its-primaries
summary: A disk goes back to a snapshot, while many process groups form one primary after another.
seeds: 1..20
limit: 1m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
workload:
  - {id: members, kind: quorum-members, clients: 48, keys: 24, until: 20s}
steps:
  - {at: 3s, disk: {node: n1, how: snapshot}}
  - {at: 4s, kill: {node: n1, down-for: 100ms}}
  - {at: 12s, disk: {node: n1, how: rolled-back, takes: 100ms}}
expect:
  invariants: [group-quorum]
