# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-switchover-leaves-no-constraint
summary: An operator switches a database over, and its address follows. When the new primary has failed and returns, the role does not go back to it.
tags: [clone, operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - colocation: vip with promoted db
    - order: promote db then start vip

steps:
  - {at: 30s, switchover: {resource: db, to: n2}}
  - {at: 45s, id: switched, switchover: {resource: db, to: n3}}
  - {at: 60s, id: lost, power-off: n3}
  - {at: 75s, id: back, power-on: n3}

expect:
  never: [{id: drawn-back, that: "primary(db) == n3", from: back}]
  eventually:
    - {id: at-n3, that: "primary(db) == n3 and owner(vip) == n3", after: switched, within: 8s, hold: 5s}
    - {id: whole, that: "promoted(db) == 1 and active(db) == 3", after: back, within: 30s, hold: 30s}
  sometimes: [{id: at-n2, that: "primary(db) == n2"}]
