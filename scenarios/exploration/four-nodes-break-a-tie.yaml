# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: four-nodes-break-a-tie
summary: Four nodes with a tie-breaker get three faults in any order, out of kills, pauses, partitions and new disks. Every invariant holds.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3, n4]
  quorum: {auto-tie-breaker: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 3, mix: [kill, pause, partition, replaced-disk]}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
