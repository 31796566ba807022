# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-kept-out-node-has-its-time-to-join-also-after-another-view
summary: Two nodes are back and kept out while their power switch hangs. The first one joins. The patience of that view ends just after the second one may join too.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, id: hang, for: 70s, fail-device: {device: pdu, how: hang}}
  - {at: 2s, kill: {node: n4, down-for: 3s}}
  - {at: 4200ms..4300ms, kill: {node: n5, down-for: 3s}}

expect:
  never:
    - {id: second-attempt, that: "fence_attempts(n5) > 1"}
  eventually:
    - {id: together, that: "done(hang) and members == all", after: hang, within: 90s, hold: 5s}
  sometimes:
    - {id: kept-out, that: "up(n5) and not member(n5)", from: 20s}
