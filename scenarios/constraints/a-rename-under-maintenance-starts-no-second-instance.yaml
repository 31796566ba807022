# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rename-under-maintenance-starts-no-second-instance
summary: The agent knows its instance by the id, and nothing may stop that on a node under maintenance.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
steps:
  - {at: 5s, id: repair, for: 10s, maintenance: n1}
  - {at: 10s, reconfigure: {rename: web}}
expect:
  eventually:
    - {id: runs, that: "done(repair) and running(web)", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
