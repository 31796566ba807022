# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fault-lasts-until-its-poison-pill-has-reset-the-node
summary: A killed daemon rejoins, its pill then resets the node, and the peer loses its power. A pair does not claim to survive these overlapping faults.
tags: [served-during-faults, fencing, watchdog]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: 10.0.3.1}}
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]

steps:
  - {at: 20s, kill: {node: n1, down-for: 1s}}
  - {when: "not up(n1)", from: 25s, after: 3s, power-off: n2}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: alone, that: "up(n1) and not quorate(n1) and not powered(n2)"}
