# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-its-agent-knows-by-its-id-restarts-for-a-rename
summary: The new id finds nothing. The old instance is stopped once it is managed again, and never runs beside the new one.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
steps:
  - {at: 5s, id: repair, for: 15s, unmanage: web}
  - {at: 10s, reconfigure: {rename: web}}
  - {at: 15s, standby: n1}
expect:
  eventually:
    - {id: moves, that: "done(repair) and owner(web) == n2 and running(web)", after: repair, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
