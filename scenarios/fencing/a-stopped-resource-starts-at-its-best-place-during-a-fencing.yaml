# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stopped-resource-starts-at-its-best-place-during-a-fencing
summary: A node is lost and not yet fenced, and the preferred node of a stopped service returns. The service starts there, and not first at its last place.
tags: [fencing, watchdog]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3, n4]
  timing: {token: 300ms}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100, n3: INFINITY}}

steps:
  - {at: 5s, crash: {node: n3, down-for: 1s, boots-in: 7s}}
  - {at: 8s, id: loss, power-off: n4}
  - {at: 50s, power-on: n4}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: nowhere-else, that: "active(app) == 0 or owner(app) == n3", from: loss}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: back, that: "quorate(n3) and running(app)", from: loss}
