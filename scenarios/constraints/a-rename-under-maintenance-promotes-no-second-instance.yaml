# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rename-under-maintenance-promotes-no-second-instance
summary: The agent knows its instance by the id, and the primary is on a node under maintenance.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", prefer: {n1: 100}, clone: {promotable: true}}
steps:
  - {at: 5s, id: repair, for: 10s, maintenance: n1}
  - {at: 10s, reconfigure: {rename: db}}
expect:
  eventually:
    - {id: runs, that: "done(repair) and promoted(db) == 1", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(db) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
