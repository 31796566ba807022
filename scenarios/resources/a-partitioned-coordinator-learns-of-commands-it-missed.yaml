# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-partitioned-coordinator-learns-of-commands-it-missed
summary: The coordinator n1 is partitioned, and meanwhile app is disabled. When n1 is coordinator again, it learns that before it starts app.
tags: [operator, partition]
seeds: 1..100
limit: 3m

cluster:
  nodes:
    n1: {}
    n2: {votes: 3}
    n3: {}
  timing: {token: 2s, join: 500ms, fast-detection: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

network:
  default: {latency: 1ms..400ms}

steps:
  - at: 29s
    id: broken
    fail-device: {device: pdu, how: error, for: 1m}
  - at: 30s..31s
    id: cut
    partition: [[n1], [n2], [n3]]
  - at: 50s
    id: silenced
    config: {disable: app}
  - at: 60s..61s
    kill: {node: n2, down-for: 5s}
  - after: 1s
    id: meet
    heal: all

expect:
  never:
    - {id: app-stays-off, that: "active(app) > 0", from: silenced}
  eventually:
    - {id: stopped-in-time, that: "active_on(n1) == 0", after: cut, within: 8s}
    - {id: together, that: "members == all and dc == n1 and running(web)", after: meet, within: 20s, hold: 20s}
  sometimes:
    - {id: led-before, that: "dc == n1 and owner(app) == n1", until: cut}
