# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-under-maintenance-probes-what-is-managed-again
summary: An operator moves an unmanaged service to a node, and puts that under maintenance. No second copy starts.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}, monitor: 2s, prefer: {n1: 10}}
steps:
  - {at: 5s, id: repair, for: 10s, unmanage: web}
  - {at: 8s, by-hand: {id: web, node: n3, action: move}}
  - {at: 10s, for: 10s, maintenance: n3}
  - {at: 14900ms, for: 1s, disk: {node: n3, how: stall}}
expect:
  eventually:
    - {id: is-adopted, that: "done(repair) and owner(web) == n3 and running(web)", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
