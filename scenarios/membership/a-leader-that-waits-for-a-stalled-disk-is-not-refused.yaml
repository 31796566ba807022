# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leader-that-waits-for-a-stalled-disk-is-not-refused
summary: The leader proposes a view without a paused node, and waits for a stalled disk. That node is back, and must wait longer than the leader does.
tags: [disk]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {votes: 3}, n4: {votes: 0}}
  timing: {token: 300ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, id: stall, for: 20s, disk: {node: n4, how: stall}}
  - {after: 400ms..600ms, pause: {node: n2, for: 250ms..400ms}}

expect:
  never:
    - {id: leader-fenced, that: "fenced(n1)"}
  eventually:
    - {id: together, that: "member(n1) and member(n2) and member(n3) and running(app)", after: stall, within: 15s, hold: 10s}
  sometimes:
    - {id: left-out, that: "fenced(n4)"}
