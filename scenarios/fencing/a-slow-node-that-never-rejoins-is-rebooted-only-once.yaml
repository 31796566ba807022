# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-node-that-never-rejoins-is-rebooted-only-once
summary: One node is slow, and the links of another lose packets. After its reboot the slow one joins changes of the view without becoming a member. It is fenced again, and stays off.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 4m, slow: {node: n3, takes: 100ms..400ms}}
  - {when: "not member(n3)", from: 15s, for: 4m, link: {from: n1, both-ways: true, loss: 35%}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)"}
