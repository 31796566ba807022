# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-crash-as-two-node-ends-costs-no-quorum
summary: A node of a pair crashes in the first view with a third node. The other two keep quorum. Later its former peer dies, and it has quorum with the third node.
tags: [two-node, reconfigure]
seeds: 1..50
limit: 6m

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
  - {when: "members(n1) == all", id: crash, power-off: n3}
  - {at: 40s, id: loss, kill: n1}
  - {at: 40s, power-on: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: goes-on, that: "quorate(n1) and members(n1) == [n1, n2]", after: crash, within: 5s}
    - {id: takes-over, that: "quorate(n3) and running(app)", after: loss, within: 60s}
  sometimes:
    - {id: majority-in-a-view, that: "members(n2) == [n2, n3]", from: loss}
