# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-moves-to-where-its-address-can-run
summary: An address cannot follow the failover of its primary, because its start fails there. The primary moves back when the former node returns.
tags: [promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 2s, clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: vip with promoted db}
    - {order: promote db then start vip}

steps:
  - {at: 5s, fail-resource: {id: vip, action: start, count: 1}}
  - {at: 6s, power-off: primary(db)}
  - {at: 60s, id: return, power-on: all}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: served, that: "running(vip)", after: return, within: 40s}
  sometimes:
    - {id: without-address, that: "promoted(db) == 1 and not running(vip)", from: 30s, until: return}
