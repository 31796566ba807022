# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-absent-node-is-fenced-after-dc-deadtime
summary: After a power failure n3 does not return. It may still be booting, so nothing starts for a minute (dc-deadtime); then n3 is fenced.
tags: [startup, fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  properties: {dc-deadtime: 60s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - at: 20s..21s
    id: dark
    power-off: all
  - after: 5s
    id: light
    power-on: [n1, n2]
  - after: 59s
    id: nearly
    heal: all

expect:
  never:
    - {id: waits, that: "active(app) > 0 or fence_attempts(n3) > 0", from: light, until: nearly}
  eventually:
    - {id: formed, that: "members == [n1, n2]", after: light, within: 25s, hold: 10s}
    - {id: begins, that: "running(app) and fenced(n3)", after: nearly, within: 20s, hold: 20s}
  sometimes:
    - {id: quorate-but-idle, that: "quorate([n1, n2]) and active(app) == 0"}
