# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pill-reaches-a-peer-that-has-started-alone
summary: A split pair that waits for nobody resets itself by turns. Each pill ends the incarnation that runs then, although its writer never met that one.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true, wait-for-all: false}
  properties: {dc-deadtime: 30s}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 60s, delay: {n2: 15s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, id: split, partition: [n1, n2]}
  - {at: 3m, id: healed, heal: all}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "members == all and running(app)", after: healed, within: 3m, hold: 10s}
  sometimes:
    - {id: alone, that: "members(n2) == n2", from: split}
