# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-link-does-not-delay-the-failover-from-a-deaf-node
summary: The node with the resource goes on sending and hears nothing. That is no evidence against a member with one lossy link.
tags: [gray]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing: [{id: pdu, agent: "sim:power-switch", targets: all}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n4: 100}}]

steps:
  - {at: 3s, link: {from: n2, to: n1, loss: 30%}}
  - {at: 20s, id: deaf, drop: {from: all, to: n4}}

expect:
  never: [{id: member-fenced, that: "fenced(n1) or fenced(n2)", from: deaf}]
  eventually: [{id: failover, that: "fenced(n4) and running(app)", after: deaf, within: 10s}]
  sometimes: [{id: left-out, that: "quorate(n3) and not quorate(n4)", from: deaf}]
