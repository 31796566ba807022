# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-disk-is-kept-while-a-rebooted-member-cannot-vote
summary: One of four members still counts as slow when another one starts again. The view keeps the slow one, because it needs that vote.
tags: [disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  timing: {token: 500ms, join: 250ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 15s, for: 5s, disk: {node: n3, how: stall}}
  - {at: 21s..24s, id: loss, kill: {node: n1, down-for: 1ms..50ms}}

expect:
  always:
    - {id: quorum, that: "quorate(n2) and owner(app) == n2", from: loss}
  eventually:
    - {id: settled, that: "stable", after: loss, within: 10s, hold: 5s}
  sometimes:
    - {id: back, that: "done(loss) and members == all"}
