# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lock-does-not-count-on-members-that-are-cut-from-each-other
summary: The coordinator is locked while the two other members wait for their link to heal. It stays, because these two have no quorum without it.
tags: [operator]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", targets: all}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, id: cut, drop: {from: n2, to: n3, both-ways: true}}
  - {after: 1200ms..2500ms, id: locked, lock-node: n1}

expect:
  always: [{id: quorum, that: "quorate(n1)", from: cut}]
  eventually: [{id: goes-on, that: "fenced(n3) and owner(app) == n2", after: locked, within: 15s, hold: 10s}]
  sometimes: [{id: waiting, that: "members == all", from: locked}]
