# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-crashes-as-two-node-ends-waits-for-its-peer
summary: A node of a pair crashes while a third node is added. After its boot it still waits for its former peer, so a majority has no quorum and the service stays down.
tags: [converges, two-node, reconfigure]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, reconfigure: {without: [n2], two-node: true}, for: 18s}
  - {at: 19s, restart: {node: n2, join-timeout: 1s}}
  - {at: 20s, disk: {node: n3, how: slow, takes: 400ms}, for: 15s}
  - {when: "members(n1) == all", power-off: n3}
  - {at: 40s, id: loss, kill: n1}
  - {at: 40s, power-on: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: majority-in-a-view, that: "members(n2) == [n2, n3]", from: loss}
