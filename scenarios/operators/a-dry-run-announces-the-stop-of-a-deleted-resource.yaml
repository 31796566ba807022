# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-announces-the-stop-of-a-deleted-resource
summary: A resource is deleted while its node is under maintenance. The dry run of the command that ends the maintenance lists its stop.
tags: [operator, reconfigure]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
    - {id: old, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 5s, id: repair, for: 15s, maintenance: n1}
  - {at: 10s, reconfigure: {remove: old}}

expect:
  invariants: [default, true-dry-run]
  always:
    - {id: nobody-is-fenced, that: "not fenced(any)"}
  eventually:
    - {id: stops, that: "done(repair) and active(old) == 0", after: repair, within: 30s}
  sometimes:
    - {id: runs-on, that: "change(n1) == 1 and active(old) == 1", from: 15s}
