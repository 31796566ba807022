# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-standby-returns-with-the-peer-of-an-unfenced-pair
summary: In a pair without fencing, one node ends its standby while the other is down. The decisions of the returning peer may win, and stop its resources.
tags: [operator, two-node]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  properties: {fencing-enabled: false}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}
    - {id: other, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, for: 10s, standby: n2}
  - {at: 10s, id: crash, crash: {node: n1, down-for: 20s}}

expect:
  always:
    - {id: at-most-two, that: "active(app) <= 2"}
  eventually:
    - {id: whole, that: "members == all and done(crash)", after: crash, within: 2m, hold: 10s}
  sometimes:
    - {id: runs-alone, that: "active(app) == 1 and not up(n1)", from: 16s}
