# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-probation-ends-although-large-probes-were-lost
summary: A lossy link passes for one that loses large packets. The node on probation goes on probing it, and returns.
# With 459 the node is fenced twice before it has measured its links.
seeds: [70, 459, 1..49]
limit: 15m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: fence_scsi}]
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
