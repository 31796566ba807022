# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cut-link-beside-a-lossy-node-resets-no-node-a-third-time
summary: n1 and n3 reach only the lossy n2, which changes sides at each burst of losses. After its second reset a node waits until the links have healed.
tags: [watchdog, gray-failure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 285s, link: {from: n2, both-ways: true, loss: 35%}}
  - {at: 50s, id: cut, for: 250s, drop: {from: n1, to: n3, both-ways: true}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: returns, that: "done(cut) and running(app)", after: cut, within: 6m}
  sometimes:
    - {id: reset, that: "down(n1) or down(n3)", from: cut}
