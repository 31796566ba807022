# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-service-that-was-moved-by-hand-outlasts-its-former-node
summary: An operator moves a service from a node under maintenance, which then loses its power. It is not started again.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}, monitor: 2s, prefer: {n1: 10}}
steps:
  - {at: 5s, for: 30s, maintenance: n1}
  - {at: 8s, by-hand: {id: web, node: n3, action: move}}
  - {at: 10s, id: loss, crash: {node: n1, down-for: 2s}}
  - {at: 40s, heal: all}
expect:
  always:
    - {id: stays, that: "owner(web) == n3", from: 9s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  eventually:
    - {id: settles, that: "stable and active(web) > 0", within: 60s, hold: 3s}
