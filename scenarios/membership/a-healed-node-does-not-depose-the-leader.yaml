# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-healed-node-does-not-depose-the-leader
summary: A node behind lossy links waits for a view in vain, and refuses the leader for that. When it joins, the leader stays.
seeds: [67, 73, 172, 266, 1..46]
limit: 15m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", action: reboot}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}, {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}]
steps:
  - {at: 10s, for: 5m, link: {from: random, both-ways: true, loss: 35%}}
  - {at: 330s, id: repaired, power-on: all}
expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "members == all", after: repaired, within: 2m}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
