# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-with-storage-fencing-outlasts-a-lossy-link
summary: The links of one node lose packets for five minutes. No node is fenced again and again.
seeds: 1..50
limit: 15m
cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: lun, agent: fence_scsi, delay: {n2: 6s}}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}, {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}]
steps:
  - {at: 10s, for: 5m, link: {from: random, both-ways: true, loss: 35%}}
  - {at: 330s, id: repaired, power-on: all}
expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "members == all and running(app) and running(web)", after: repaired, within: 2m}
  sometimes:
    - {id: out, that: "up(all) and not quorate(n2)", from: 200s}
