# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Clients reach the database only by its address. So the second demotion has a cause, and L5 must allow it.
ocf: 1
name: a-primary-returns-to-where-its-address-can-run
summary: The address has failed to start on n1. The primary on n2 dies, n1 takes over, and hands back once n2 has caught up.
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: "vip with promoted db"}

steps:
  - {at: 0s, fail-resource: {id: vip, node: n1, action: start}}
  - {at: 20s, id: death, fail-resource: {id: db, node: n2, how: die}}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  recovers: [{id: returns, that: "primary(db) == n2 and running(vip)", after: death, within: 60s}]
  sometimes: [{id: takes-over, that: "primary(db) == n1", from: death}]
