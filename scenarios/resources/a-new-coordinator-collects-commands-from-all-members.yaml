# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-coordinator-collects-commands-from-all-members
summary: Only n2 was up when app was disabled. After a power failure n1 is coordinator and holds a newer command. Both commands count.
tags: [operator, power, partition]
seeds: 1..100
limit: 4m

cluster:
  nodes:
    n1: {}
    n2: {votes: 3}
    n3: {}
  timing: {token: 2s, join: 500ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

network:
  default: {latency: 1ms..400ms}

steps:
  - at: 30s..31s
    power-off: [n1, n3]
  - at: 50s
    id: silenced
    config: {disable: app}
  - at: 60s..61s
    id: dark
    power-off: n2
  - after: 1s
    partition: [[n1], [n2], [n3]]
  - after: 1s
    power-on: [n1, n3]
  - after: 20s
    id: second
    config: {disable: web}
  - after: 30s
    heal: all
  - after: 5s
    id: meet
    power-on: n2

expect:
  never:
    - {id: app-stays-off, that: "active(app) > 0", from: dark}
  eventually:
    - {id: before, that: "active(app) == 0 and running(web)", after: silenced, within: 8s}
    - {id: together, that: "members == all and dc == n1 and active(web) == 0", after: meet, within: 35s, hold: 20s}
  sometimes:
    - {id: n1-leads, that: "dc == n1", from: dark}
