# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-probation-ends-beside-another-lossy-node
summary: Two nodes are fenced for their lossy links. The one whose links heal returns, although its link to the other stays bad.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing: [{id: lun, agent: fence_scsi}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 10s, for: 140s, link: {from: n5, both-ways: true, loss: 50%}}
  - {at: 10s, id: fault, for: 50s, link: {from: n4, to: [n1, n2, n3], both-ways: true, loss: 50%}}

expect:
  always: [{id: once, that: "active(app) <= 1"}]
  eventually: [{id: back, that: "done(fault) and quorate(n4)", after: fault, within: 110s, hold: 5s}]
  sometimes: [{id: fenced, that: "fenced(n4)"}]
