# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-dies-in-an-addition-costs-no-quorum
summary: Three nodes add a fourth with an empty disk, and n3 dies around then. n4 gets its vote only once it has caught up, so the others keep their quorum.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 0s, reconfigure: {without: [n4]}}
  - {at: 8s, disk: {node: n4, how: reinstalled}}
  - {at: 15s, id: add, add-node: n4}
  - {when: "change(n1) == 2", after: 0ms..1500ms, id: death, power-off: n3}

expect:
  always:
    - {id: serves, that: "quorate(n1) and owner(web) == n1", from: add}
  eventually:
    - {id: votes, that: "quorate(n4) and change(n4) == 3", after: death, within: 30s, hold: 5s}
  sometimes:
    - {id: dies-before-the-vote, that: "not up(n3) and change(n1) == 2", from: death}
