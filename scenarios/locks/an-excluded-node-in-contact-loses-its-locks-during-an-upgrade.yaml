# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-excluded-node-in-contact-loses-its-locks-during-an-upgrade
summary: Below protocol level 3 no peer grants leases. A node with a stalled disk is excluded, hears its peers again, and still revokes what its clients hold.
tags: [locks, upgrade]
seeds: 1..50
protocol-levels: {from: 2, to: 3}

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: "sim:storage"}]

workload:
  - {id: holders, kind: state-holder, clients: 12, keys: 4, think: 5s..15s, until: 30s}

steps:
  - {at: 9s..10s, for: 15s, disk: {node: n1, how: stall}}
  - {at: 10s, id: cut, for: 1500ms, drop: {from: n1, to: all}}
  - {at: 40s, upgrade: n2}

expect:
  always:
    - {id: others-stay, that: "quorate(n2)", from: cut}
  eventually:
    - {id: back, that: "done(cut) and members == all", after: cut, within: 60s}
  sometimes:
    - {id: excluded, that: "not agreed(members)", from: cut}
