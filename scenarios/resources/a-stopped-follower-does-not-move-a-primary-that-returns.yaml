# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stopped-follower-does-not-move-a-primary-that-returns
summary: The daemon of the primary restarts while its address is down. The place that was planned for the address meanwhile does not draw the promoted role away.
tags: [clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {resource-stickiness: 100}
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 5s, n2: 5s, n3: 5s}}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints: [{colocation: vip with promoted db}, {order: promote db then start vip}]

steps:
  # The probe ends after the node has joined, so no late score keeps the primary in place.
  - {at: 14s, fail-resource: {id: db, node: all, how: slow, action: monitor, takes: 1s}}
  - {at: 15s, fail-resource: {id: vip, how: die}}
  - {at: 15100ms, id: ended, kill: {node: primary(db), down-for: 1s}}

expect:
  always: [{id: stays, that: "promoted(db) == 1", from: ended}]
  eventually: [{id: back, that: running(vip), after: ended, within: 10s, hold: 5s}]
  sometimes: [{id: address-down, that: "active(vip) == 0", from: ended}]
