# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-quick-rolling-restart-of-a-pair-forks-no-commit
summary: n2 has committed alone, and leaves while n1 joins. n1 misses their view and learns only of the leave, so it waits.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, for: 15s, disk: {node: n1, how: slow, takes: 300ms}}
  - {at: 6s, leave: n1}
  - {at: 12s, restart: n1}
  - {at: 12200ms..12600ms, id: second, restart: {node: n2, down-for: 5s}}
  - {at: 12600ms..13100ms, for: 2s, pause: n2}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "done(second) and members == all and running(app)", after: second, within: 2m}
  sometimes:
    - {id: waits, that: "down(n2) and up(n1) and not quorate(n1)", from: second}
