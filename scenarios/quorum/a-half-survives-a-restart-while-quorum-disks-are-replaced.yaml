# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-survives-a-restart-while-quorum-disks-are-replaced
summary: Half of the nodes are off, and two of three quorum disks are replaced. A daemon restarts just then, and the half keeps the vote.
tags: [quorum-disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3, n4]
  quorum: {disk: {device: [/dev/qa, /dev/qb, /dev/qc]}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, power-off: [n3, n4]}
  - {at: 30s, reconfigure: {quorum: {disk: {device: [/dev/qc, /dev/qd, /dev/qe]}}}}
  - {when: "change(n1) == 1 and change(n2) == 1", id: killed, kill: {node: n2, down-for: 500ms}}

expect:
  eventually:
    - {id: runs, that: "quorate(n1) and quorate(n2) and running(app)", after: killed, within: 60s, hold: 20s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: restarted, that: "down(n2)", from: killed}
