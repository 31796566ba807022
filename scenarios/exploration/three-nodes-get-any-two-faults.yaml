# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: three-nodes-get-any-two-faults
summary: Three calm nodes get two crashes, new disks or recoveries in turn. A depth-first search can try them all.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 2, mix: [crash, replaced-disk, recover], transitions: []}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
