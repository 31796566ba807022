# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-degraded-link-resets-no-node-a-third-time
summary: Two of three nodes are left, and the links of one are slow and lossy. After its second reset a node waits until they have healed.
tags: [watchdog, gray-failure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 300ms}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, power-off: n3}
  - {at: 5s, id: loss, link: {from: n2, both-ways: true, latency: 100ms..420ms, loss: 14%}, for: 5m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: reset, that: "down(n2)", from: loss}
