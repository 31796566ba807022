# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-service-that-was-moved-by-hand-outlasts-a-failed-probe
summary: A service is moved by hand, its probe there cannot run, and its port is changed. It never runs twice.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:apache", params: {port: 80}, monitor: 2s, prefer: {n1: 10}}
steps:
  - {at: 5s, id: repair, for: 5s, maintenance: n1}
  - {at: 8s, by-hand: {id: web, node: n3, action: move}}
  - {at: 9s, for: 4s, fail-resource: {id: web, how: cannot-run, action: monitor}}
  - {at: 11s, edit: "resource update web port=81"}
expect:
  eventually:
    - {id: runs-once, that: "done(repair) and active(web) == 1 and running(web)", after: repair, within: 60s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active(web) > 0"}
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
