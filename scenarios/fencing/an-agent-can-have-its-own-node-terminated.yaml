# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-agent-can-have-its-own-node-terminated
summary: An agent on the coordinator asks for the end of its node. The device fails at first, and the request stands until another member has fenced it. The next incarnation is spared.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 19s, fail-device: {device: pdu, how: error, count: 2}}
  - {at: 20s, id: asked, for: 20s, terminate: dc}

expect:
  always:
    - {id: one-db, that: "active(db) <= 1"}
  eventually:
    - {id: off, that: "fenced(any) and running(db)", after: asked, within: 15s}
    - {id: back, that: "members == all and stable and fence_attempts(all) == 3", after: asked, within: 40s, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(any)", from: asked}
