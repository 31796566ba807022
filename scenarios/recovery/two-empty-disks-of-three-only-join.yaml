# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-empty-disks-of-three-only-join
summary: Two of three disks are replaced while n1 is off. The id beside their cluster files keeps those nodes from founding an empty cluster, so the disabled resource stays stopped.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, config: {disable: app}}
  - {at: 15s, power-off: n1}
  - {at: 20s, id: new, disk: {node: [n2, n3], how: replaced, takes: 1s}}
  - {at: 60s, id: back, power-on: n1}

expect:
  never:
    - {id: founded, that: "quorate(n2) or quorate(n3)", from: 21s, until: back}
    - {id: disabled-resource-runs, that: "active(app) > 0", from: new}
  eventually: [{id: whole, that: "members == all and quorate(n2)", after: back, within: 20s, hold: 5s}]
  sometimes:
    - {id: meet, that: "members(n2) == [n2, n3]", from: new, until: back}
