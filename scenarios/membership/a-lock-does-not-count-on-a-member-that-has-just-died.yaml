# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lock-does-not-count-on-a-member-that-has-just-died
summary: A node is locked before the death of another one is noticed. The locked node stays, because the dead one does not answer the roll call.
tags: [operator]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", targets: all}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, id: dead, power-off: n2}
  - {after: 100ms..900ms, id: locked, lock-node: n3}

expect:
  always: [{id: quorum, that: "quorate(n1)", from: dead}]
  eventually: [{id: goes-on, that: "fenced(n2) and owner(app) == n1", after: locked, within: 10s, hold: 10s}]
  sometimes: [{id: unnoticed, that: "not up(n2) and not fenced(n2)", from: locked}]
