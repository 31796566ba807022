# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-random-delay-lets-either-node-win
summary: With delay-max each node of a split pair waits for a random time, so that one fences the other well before its own turn.
tags: [two-node, fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 300ms, delay-max: 60s}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, id: cut, partition: [[alice], [bob]]}

expect:
  always:
    - {id: no-split-brain, that: "active(web) <= 1"}
  eventually:
    - {id: decided, that: "down(alice) or down(bob)", after: cut, within: 65s, hold: 5s}
  sometimes:
    - {id: alice-wins, that: "fenced(bob) and not down(alice)"}
    - {id: bob-wins, that: "fenced(alice) and not down(bob)"}
