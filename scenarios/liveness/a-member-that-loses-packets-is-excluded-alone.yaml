# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-loses-packets-is-excluded-alone
summary: n3 loses most of its packets. Only n3 is left out, and the next failover takes no longer than usual.
tags: [loss, crash, fencing]
seeds: [1..10, 11..100]
limit: 6m
cluster:
  nodes: {count: 5}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 5s, prefer: {n4: 100}}]
steps:
  - {at: 30s, id: gray, link: {from: n3, both-ways: true, loss: 60%, for: 3m}}
  - {at: 60s, id: lost, crash: {node: n4}}
expect:
  never: [{id: no-healthy-node-fenced, that: "fenced(n1) or fenced(n2) or fenced(n5)"}]
  eventually: [{id: recovered, that: "running(vip)", after: lost, within: 6s}]
  sometimes: [{id: lost-node-fenced, that: "fenced(n4)"}]
  limits: [{metric: view_count, max: "<= 10"}, {metric: fencing_count, max: "<= 2"}]
