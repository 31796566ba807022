# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-follows-its-address-off-an-unadmitted-node
summary: The daemon of a primary restarts without the disk of its pill, and may not start the address. Both move.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 30s, delay: {n1: 5s, n2: 5s, n3: 5s}}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints: [{colocation: vip with promoted db}, {order: promote db then start vip}]

steps:
  - {at: 14s, for: 30s, fail-device: {device: pill, from: primary(db)}}
  - {at: 15s, fail-resource: {id: vip, how: die}}
  - {at: 15100ms, id: ended, kill: {node: primary(db), down-for: 1s}}

expect:
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: back, that: running(vip), after: ended, within: 20s, hold: 5s}]
  sometimes: [{id: moves, that: "promoted(db) == 0", from: ended}]
