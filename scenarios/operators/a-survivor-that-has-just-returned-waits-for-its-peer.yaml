# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-that-has-just-returned-waits-for-its-peer
summary: A resource is managed again while one node of a pair is away. That node returns just before its peer is lost. It reports that it may lack changes, and the resource runs once the peer is back.
tags: [two-node, operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 2s, unmanage: app}
  - {at: 4s, power-off: n2}
  - {at: 10s, manage: app}
  - {at: 12s, disk: {node: n2, how: slow, takes: 200ms}, for: 25s}
  - {at: 12s, power-on: n2}
  - {when: "quorate(n2)", id: loss, power-off: n1}
  - {after: 40s, id: back, power-on: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", after: back, within: 30s}
  sometimes:
    - {id: peer-fenced, that: "fenced(n1)", from: loss}
