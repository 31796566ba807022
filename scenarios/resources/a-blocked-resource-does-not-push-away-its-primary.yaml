# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-blocked-resource-does-not-push-away-its-primary
summary: An application fails and is left as it is. The disk below it cannot move, so the other user of that disk goes on too.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, on-fail: {monitor: block}, meta: {migration-threshold: 1}}
    - {id: web, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {colocation: "app with disk"}
    - {colocation: "web with disk"}
    - {order: "disk then app"}

steps:
  - {at: 5s, id: failure, fail-resource: {id: app, action: monitor, count: 1}}

expect:
  always:
    - {id: unharmed, that: "owner(web) == n1 and owner(disk) == n1", from: failure}
  eventually:
    - {id: noticed, that: "failcount(app) == 1", after: failure, within: 5s, hold: 10s}
  sometimes:
    - {id: together, that: "owner(app) == n1"}
