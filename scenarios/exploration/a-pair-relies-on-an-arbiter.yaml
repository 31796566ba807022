# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-relies-on-an-arbiter
summary: A pair with an arbiter gets three faults in any order, out of crashes, partitions, new disks and faults of the arbiter. Every invariant holds.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 3, mix: [crash, partition, reinstalled-disk, witness-cut]}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
