# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-single-node-recovers-resources-while-its-new-peer-is-away
summary: n1 adds n2, which it cannot reach. A resource that dies meanwhile is recovered, once n2 has been fenced.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s}

steps:
  - {at: 3s, for: 12s, reconfigure: {without: [n2]}}
  - {at: 14s, unplug: n2}
  - {at: 20s, id: death, fail-resource: {id: app, how: die}}

expect:
  always:
    - {id: keeps-quorum, that: "quorate(n1)", from: death}
  eventually:
    - {id: recovered, that: "running(app)", after: death, within: 40s, hold: 5s}
  sometimes:
    - {id: added, that: "change(n1) == 2 and active(app) == 0"}
