# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The first quorum after a restore needs all nodes. One side has the only vote, and the other has more nodes.
# The simulated operator follows the status after the claims have ended, and L1 then demands the service.
ocf: 1
name: a-split-restore-is-recovered-on-one-side
summary: All nodes are restored while the only voter is cut off. They wait for each other, until an operator recovers one side as its status advises.
tags: [converges, recovery]
seeds: 1..50
limit: 7m

cluster:
  nodes: {n1: {}, n2: {votes: 0}, n3: {votes: 0}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 10s, backup: n1}
  - {at: 15s, restore: all}
  - {at: 15s, unplug: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 9s}
  sometimes:
    - {id: waits, that: "up(n1) and not quorate(n1)", from: 20s}
