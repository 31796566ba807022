# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-lossy-links-is-rebooted-only-once
summary: A node keeps its lossy links across a reboot. When it is fenced again it stays off, and it joins once an operator has fixed the links and switched it on.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, id: loss, link: {from: n3, loss: 35%}, for: 4m}
  - {at: 260s, id: repair, power-on: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "members == all and running(app)", after: repair, within: 60s}
  sometimes:
    - {id: left-off, that: "not powered(n3)", from: 255s}
