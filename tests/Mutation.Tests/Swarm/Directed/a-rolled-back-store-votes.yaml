# yaml-language-server: $schema=../../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rolled-back-store-votes
summary: n2 forgets a commit that n3 has missed. n3 has stored a later incarnation of n2, so the two must wait for n1.
seeds: 1..20
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, disk: {node: n2, how: snapshot}}
  - {at: 12s, kill: {node: n2, down-for: 100ms}}
  - {at: 30s, power-off: n3}
  - {at: 40s, config: {disable: app}}
  - {at: 50s, power-off: n1}
  - {at: 50s, disk: {node: n2, how: rolled-back, takes: 1s}}
  - {at: 51s, power-on: n3}
  - {at: 90s, power-on: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
