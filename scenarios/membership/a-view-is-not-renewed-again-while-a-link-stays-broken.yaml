# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-view-is-not-renewed-again-while-a-link-stays-broken
summary: A lossy member no longer hears a peer, and the leader misses that news. The peer asks for one new view, not for one with every round trip.
tags: [gray]
seeds: [498, 1..50]
limit: 2m

cluster:
  nodes: {count: 5}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 5s, prefer: {n4: 100}}]

steps:
  - {at: 30s, id: gray, link: {from: n3, both-ways: true, loss: 60%, for: 15s}}

expect:
  never: [{id: well-node-fenced, that: "fenced(n1) or fenced(n2) or fenced(n4) or fenced(n5)"}]
  eventually: [{id: goes-on, that: "done(gray) and running(vip)", after: gray, within: 30s}]
  sometimes: [{id: lossy-node-fenced, that: "fenced(n3)"}]
  limits: [{metric: view_count, max: "<= 6"}]
