# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: three-nodes-are-recovered
summary: Three nodes get four faults in any order, out of crashes and an operator's recoveries. Every invariant holds.
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {when: "running(app)", id: faults, fault-budget: {faults: 4, mix: [crash, recover]}}

expect:
  never:
    # Two lost nodes that return before the survivor form their old quorum: see the exemption lost-nodes-serve.
    - {id: thrice, that: "active(app) > 2"}
  eventually:
    - {id: repaired, that: "done(faults) and running(app)", within: 15m}
  sometimes:
    - {id: moves, that: "owner(app) == n2"}
