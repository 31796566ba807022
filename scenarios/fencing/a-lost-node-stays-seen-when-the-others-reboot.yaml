# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lost-node-stays-seen-when-the-others-reboot
summary: Without startup fencing, n3 hangs with its resource and cannot be fenced. The other machines reboot. Their stores show that n3 was lost, so they still wait.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {startup-fencing: false}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, for: 90s, fail-device: {device: pdu}}
  - {at: 10s, pause: {node: n3, for: 90s}}
  - {at: 30s, id: restarted, crash: {node: [n1, n2], down-for: 1s}}

expect:
  never:
    - {id: twice, that: "active(app) > 1"}
  sometimes:
    - {id: waits, that: "quorate(n1) and members(n1) == [n1, n2] and owner(app) == n3", from: 50s}
  eventually:
    - {id: whole, that: "members == all and running(app)", after: restarted, within: 3m, hold: 10s}
