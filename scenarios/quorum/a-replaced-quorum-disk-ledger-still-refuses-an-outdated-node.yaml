# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-replaced-quorum-disk-ledger-still-refuses-an-outdated-node
summary: One node of a pair goes on alone, replaces one of three quorum disks, and is lost. Its peer knows only the old disks, whose grants were overwritten, and gets no vote.
tags: [quorum-disk]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: [/dev/qa, /dev/qb, /dev/qc]}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: n2}
  - {at: 30s, reconfigure: {quorum: {disk: {device: [/dev/qb, /dev/qc, /dev/qd]}}}}
  - {at: 50s, kill: {node: n1, down-for: 500ms}}
  - {at: 70s, power-off: n1}
  - {at: 71s, power-on: n2}
  - {at: 120s, id: back, power-on: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: no-vote, that: "not quorate(n2)", from: 71s, until: 120s}
  eventually:
    - {id: together, that: "members == all and running(app)", after: back, within: 60s}
  sometimes:
    - {id: outdated, that: "up(n2) and down(n1)", from: 71s}
