# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-unmanaged-resource-stays-so-when-it-joins-a-group
summary: A service is unmanaged and stopped by hand. A change puts it into a group, and does not start it.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}, monitor: 2s, prefer: {n1: 10}}
steps:
  - {at: 5s, unmanage: web}
  - {at: 7s, by-hand: {id: web, node: n1, action: stop}}
  - {at: 10s, id: change, reconfigure: {regroup: web}}
expect:
  always:
    - {id: stopped, that: "active(web) == 0", from: 8s}
  eventually:
    - {id: applied, that: "change(n1) == 1", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
