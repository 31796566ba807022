# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-for-an-order-keeps-a-resource-on-a-tied-node
summary: A resource's stickiness ties with its preference for another node. An order restarts it, and a command causes a new plan meanwhile. It stays.
tags: [resources]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: first, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100, n2: 50}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 1}}
    - {id: idle, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}
  constraints:
    - order: first then app

steps:
  - {at: 5s, for: 10s, standby: n1}
  - {at: 40s, id: move, standby: n3}
  - {when: "not running(first)", from: 40s, config: {disable: idle}}

expect:
  always:
    - {id: stays, that: "not running(app) or owner(app) == n2", from: 10s}
  eventually:
    - {id: moved, that: "running(first) and running(app)", after: move, within: 10s}
  sometimes:
    - {id: restarts, that: "not running(app)", from: move}
