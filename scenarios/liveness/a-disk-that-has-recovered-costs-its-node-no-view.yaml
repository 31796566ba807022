# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disk-that-has-recovered-costs-its-node-no-view
summary: The disk of one node stalls for a few seconds. When another node crashes soon afterwards, the first one stays a member.
tags: [liveness, gray-failure]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, for: 8s, disk: {node: n1, how: stall}}
  - {at: 22s, id: crash, power-off: n5}

expect:
  always:
    - {id: stays, that: "members(n2) != [n2, n3, n4]", from: crash}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n5)"}
