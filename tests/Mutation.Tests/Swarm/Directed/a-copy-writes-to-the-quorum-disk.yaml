# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-copy-writes-to-the-quorum-disk
summary: A restored copy reaches the quorum disk of a pair, which then needs the vote.
seeds: 1..20
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: /dev/qa}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 30s, for: 60s, copy-cluster: restored}
  - {at: 60s, power-off: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
