# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-majority-survives-a-restart-during-a-change-of-witness
summary: n3 is off, and a quorum disk replaces the arbiter of lms. One daemon restarts just then. Both witnesses work, so n1 and n2 get quorum again.
tags: [arbiter, quorum-disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  quorum: {device: {host: judge, algorithm: lms}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: n3}
  - {at: 30s, reconfigure: {quorum: {disk: {device: /dev/qa}}}}
  - {when: "change(n1) == 1 and change(n2) == 1", id: killed, kill: {node: n2, down-for: 500ms}}

expect:
  eventually:
    - {id: runs, that: "quorate(n1) and quorate(n2) and running(app)", after: killed, within: 60s, hold: 20s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: restarted, that: "down(n2)", from: killed}
