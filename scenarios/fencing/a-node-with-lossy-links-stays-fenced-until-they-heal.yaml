# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-lossy-links-stays-fenced-until-they-heal
summary: A node has lossy links, and is fenced from its storage. It unfences itself only when they have healed.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, id: loss, link: {from: n3, loss: 35%}, for: 4m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
