# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-probe-waits-for-that-of-a-dependent
summary: The probe of a service fails at the end of a maintenance. Its address, whose probe is slow, still stops first.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:mysql", monitor: 60s}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2", monitor: 60s}
  constraints: [{colocation: vip with app}, {order: app then vip}]

steps:
  - {at: 5s, id: work, for: 5s, edit: property set maintenance-mode=true}
  - {at: 8s, fail-resource: {id: app, node: owner(app), action: monitor, rc: 1, count: 1}}
  - {at: 8s, for: 4s, fail-resource: {id: vip, node: all, how: slow, action: monitor, takes: 1s}}

expect:
  always: [{id: once, that: "active(app) <= 1"}]
  eventually: [{id: back, that: "done(work) and running(vip)", after: work, within: 30s, hold: 10s}]
  sometimes: [{id: recovered, that: "active(app) == 0", from: work}]
