# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: without-startup-fencing-an-absent-node-delays-nothing
summary: After a power failure n3 does not return. With startup-fencing off, resources start without n3. A node that fails later is still fenced.
tags: [startup, fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  properties: {startup-fencing: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - at: 20s..21s
    id: dark
    power-off: all
  - after: 5s
    id: light
    power-on: [n1, n2]
  - after: 30s
    id: whole
    power-on: n3
  - after: 40s
    id: dies
    power-off: n2

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  never:
    - {id: absent-node-not-fenced, that: "fence_attempts(n3) > 0"}
  eventually:
    - {id: at-once, that: "owner(app) == n2 and down(n3)", after: light, within: 18s, hold: 10s}
    - {id: back, that: "members == all", after: whole, within: 30s, hold: 5s}
    - {id: fenced-first, that: "running(app) and fenced(n2)", after: dies, within: 6s, hold: 10s}
  sometimes:
    - {id: without-n3, that: "running(app) and down(n3)"}
