# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The outage outlasts the bound of L11, and is excused. It is no failure in the moment at which the power returns either.
ocf: 1
name: a-dead-board-delays-recovery-until-the-power-returns
summary: A node loses its power together with the management board that would fence it. The service is recovered when the power returns.
tags: [served-during-faults, fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: board, agent: fence_ipmilan}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]

steps:
  - {at: 1s, fail-device: {device: board, how: board-dead}}
  - {at: 15s, id: outage, for: 5m, power-off: n1}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  recovers:
    - {id: served, that: "served(app)", after: outage, within: 7m}
  sometimes:
    - {id: waits, that: "not running(app)", from: 5m}
