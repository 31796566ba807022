# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-ignores-a-removed-node-that-has-power
summary: A node is removed, and keeps its power. The majority of the others is lost, and the survivor is recovered without naming the removed node.
tags: [recovery]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 10s, remove-node: n4}
  - {at: 40s, power-off: [n1, n2]}
  - {at: 50s, id: recovery, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: serves, that: "quorate(n3) and running(app)", after: recovery, within: 30s, hold: 5s}
  sometimes:
    - {id: waits, that: "not quorate(n3)", from: 45s, until: 50s}
