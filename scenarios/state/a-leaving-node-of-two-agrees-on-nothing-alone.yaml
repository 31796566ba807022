# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leaving-node-of-two-agrees-on-nothing-alone
summary: alice leaves while a slow power switch still cuts off bob for it. bob returns alone, and knows all that was agreed on.
tags: [two-node]
seeds: [1..10, 11..20, 21..100]
limit: 4m

cluster:
  nodes: [alice, bob]
  quorum: {two-node: true, wait-for-all: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 2200ms..2240ms, delay: {alice: 0s, bob: 30s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

steps:
  - {at: 10s, partition: [[alice], [bob]], for: 2s}
  - {at: 12200ms..12300ms, leave: alice}
  - {at: 18s, for: 30s, power-off: alice}
  - {when: fenced(bob), partition: [[alice], [bob]], for: 60s}
  - {after: 8s, power-on: bob}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "agreed(members) and members == all and running(app)", within: 150s, hold: 5s}
  sometimes:
    - {id: alone, that: "quorate(bob) and not quorate(alice)"}
