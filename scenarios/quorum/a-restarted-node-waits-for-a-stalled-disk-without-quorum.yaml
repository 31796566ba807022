# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-node-waits-for-a-stalled-disk-without-quorum
summary: With wait-for-all, a node with most votes starts again while the disk of its peer stalls. It has no quorum until that disk works, and L2 does not object.
tags: [disk]
seeds: 1..50

cluster:
  nodes: {n1: {votes: 2}, n2: {}}
  quorum: {wait-for-all: true}
  timing: {token: 100ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]

steps:
  - {at: 5s, id: stall, disk: {node: n2, how: stall}, for: 3s}
  - {at: 5s, kill: {node: n1, down-for: 1ms}}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "done(stall) and quorate(n1) and running(app)", after: stall, within: 20s}
  sometimes:
    - {id: stopped, that: "not quorate(n1) and not running(app)", from: stall}
