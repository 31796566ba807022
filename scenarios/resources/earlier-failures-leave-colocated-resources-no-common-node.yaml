# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: earlier-failures-leave-colocated-resources-no-common-node
summary: Old failures ban the storage from n2 and the application from n3. Each has a node when the application fails on n1, but L11 must not demand the service.
tags: [resources]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: storage
      agent: "ocf:heartbeat:Filesystem"
      prefer: {n2: 300, n3: 200, n1: 100}
      meta: {resource-stickiness: 1000}
    - {id: app, agent: "ocf:heartbeat:mysql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: "vip with app"}
    - {colocation: "app with storage"}
    - {order: "storage then app"}

steps:
  - {at: 0s, for: 20s, fail-resource: {id: storage, action: start, how: fail, node: n2}}
  - {at: 0s, for: 20s, fail-resource: {id: app, action: start, how: fail, node: n3}}
  - {at: 60s, fail-resource: {id: app, action: start, how: fail, node: n1}}
  - {at: 60s, id: death, fail-resource: {id: app, how: die, node: n1}}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: falls-back, that: "owner(app) == n1", within: 30s}
  sometimes:
    - {id: is-down, that: "not running(app)", from: death}
