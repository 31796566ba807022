# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: three-nodes-miss-a-command
summary: Three nodes get four faults in any order, out of crashes, new disks, snapshots and a disabled resource. Every invariant holds.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 4, mix: [crash, replaced-disk, rolled-back-disk, disable]}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
