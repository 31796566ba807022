# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-left-for-its-removal-asks-for-its-peer
summary: A node of a pair leaves for its removal as its peer dies and is fenced. It stands down, and its status says to start the peer.
tags: [configuration, operator]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, remove-node: n2}
  - {at: 0s, for: 1s, fail-resource: {id: app, how: hang, action: monitor}}
  - {at: 2s, kill: n1}
  - {at: 2s, restart: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: fences, that: "fenced(n1)", within: 1m}
  sometimes:
    - {id: stands-down, that: "up(n2) and not quorate(n2)", from: 10s}
