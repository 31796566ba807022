# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-refresh-does-not-take-a-running-resource-for-stopped
summary: The monitor of a running resource begins to exit with 2, and an operator refreshes it before the next one. It is stopped there before it starts elsewhere.
tags: [failures]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 60s, prefer: {n1: 10}}

steps:
  - {at: 3s, fail-resource: {id: app, node: n1, action: monitor, rc: 2}}
  - {at: 4s, id: refresh, config: {refresh: app}}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: moved, that: "running(app) and owner(app) != n1", after: refresh, within: 10s}
  sometimes:
    - {id: stopped, that: "active(app) == 0", from: refresh}
