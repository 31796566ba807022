# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-cannot-know-the-score-of-a-new-instance
summary: The dry run of 'unstandby' assumes the primary's score for the new instance, and so predicts a move. The agent sets a lower one, and the primary stays.
tags: [operator]
seeds: 1..50
limit: 2m

cluster:
  nodes: {n1: {}, n2: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: g3, agent: "ocf:heartbeat:Dummy", clone: {promotable: true}, prefer: {n2: 1}}

steps:
  - at: 0s
    clock-freeze: n1
    for: 1s
  - at: 0s
    standby: n2
    for: 10s

expect:
  always:
    - {id: runs-once, that: "promoted(g3) <= 1"}
  eventually:
    - {id: starts, that: "running(g3)", within: 100s}
  sometimes:
    - {id: reached, that: "active(g3) == 1"}
