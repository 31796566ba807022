# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-proposer-that-waits-longer-is-not-refused
summary: A member is killed and is back at once, while a stalled disk holds up the view without it. The proposer now waits longer for that disk, and so must the others.
tags: [disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, id: stall, for: 3s, disk: {node: n4, how: stall}}
  - {at: 2500ms, kill: {node: n2, down-for: 100ms..300ms}}

expect:
  always:
    - {id: proposer-stays, that: "quorate(n1)", from: stall}
  eventually:
    - {id: together, that: "done(stall) and members == all and running(app)", after: stall, within: 15s, hold: 5s}
  sometimes:
    - {id: one-is-down, that: "not up(n2)", from: stall}
