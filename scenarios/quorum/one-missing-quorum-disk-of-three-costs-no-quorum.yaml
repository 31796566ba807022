# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-missing-quorum-disk-of-three-costs-no-quorum
summary: One of three quorum disks has been down since the first start. When a node leaves, its peer gets the vote of the other two, and keeps its service.
tags: [quorum-disk, leave]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {disk: {device: ["/dev/qa", "/dev/qb", "/dev/qc"]}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 0s, fail-witness: {name: "/dev/qc"}}
  - {at: 30s, id: leave, restart: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: left, that: "down(n1)", from: leave}
