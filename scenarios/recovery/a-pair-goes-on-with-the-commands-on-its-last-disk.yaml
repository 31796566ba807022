# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-goes-on-with-the-commands-on-its-last-disk
summary: One node of a pair enables a resource while its peer is away, and then gets a new disk. No disk has the enable any more, so the pair goes on with the disable that the peer has.
tags: [two-node, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, config: {disable: app}}
  - {at: 4s, leave: n2}
  - {at: 8s, id: enable, config: {enable: app}}
  - {at: 12s, disk: {node: n1, how: replaced}}
  - {at: 13s, id: return, restart: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: disabled-again, that: "members == all and active(app) == 0", after: return, within: 30s, hold: 5s}
  sometimes:
    - {id: enabled-alone, that: "running(app) and down(n2)", from: enable}
