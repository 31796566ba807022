# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-switchover-works-beside-a-degraded-node
summary: While resources avoid n3, a primary and its address still go from one healthy node to the other on command.
tags: [disk]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  properties: {sick-node-handover: 10s}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints: [{colocation: vip with promoted db}]

steps:
  - {at: 8s, switchover: {resource: db, to: n1}}
  - {at: 12s, disk: {node: n3, how: slow, takes: 600ms..900ms}, for: 60s}
  - {at: 60s, id: work, switchover: {resource: db, to: n2}}

expect:
  never: [{id: avoided, that: "primary(db) == n3", from: work}]
  eventually: [{id: moved, that: "primary(db) == n2 and owner(vip) == n2", after: work, within: 15s, hold: 5s}]
  sometimes: [{id: before, that: "primary(db) == n1", from: work}]
