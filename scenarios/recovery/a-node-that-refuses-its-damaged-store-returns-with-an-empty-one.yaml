# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Its peers cannot know that the store of n2 is damaged, so they advise to start it. Its daemon then names the remedy.
# The simulated operator follows both after the claims have ended, and L1 then demands the service.
ocf: 1
name: a-node-that-refuses-its-damaged-store-returns-with-an-empty-one
summary: The only voter has a new disk, and needs all nodes for quorum. One of them has a damaged store, which an operator moves away.
tags: [converges, disk]
seeds: 1..50
limit: 7m

cluster:
  nodes: {n1: {}, n2: {votes: 0}, n3: {votes: 0}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 10s, disk: {node: n2, how: bit-rot}}
  - {at: 15s, kill: {node: n2, down-for: 100ms}}
  - {at: 30s, disk: {node: n1, how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: waits, that: "up(n1) and not up(n2) and not quorate(n1)", from: 35s}
