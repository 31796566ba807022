# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-gets-any-two-faults
summary: A pair with an arbiter gets two crashes or partitions, the second at any view. A depth-first search can try them all.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 2, mix: [crash, partition], transitions: [view]}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
