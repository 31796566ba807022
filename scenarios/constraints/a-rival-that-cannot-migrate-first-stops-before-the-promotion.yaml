# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rival-that-cannot-migrate-first-stops-before-the-promotion
summary: A machine must leave the node of the next primary, and may arrive only after that promotion. It restarts instead.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, prefer: {n1: 100}}
    - {id: vm, agent: "ocf:heartbeat:VirtualDomain", meta: {allow-migrate: true}, prefer: {n2: 10}}
  constraints:
    - {colocation: vm with promoted db, score: -INFINITY}
    - {order: promote db then vm, kind: Optional, symmetrical: false}

steps:
  - {at: 10s, id: move, move: {resource: db, to: n2}}

expect:
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: moved, that: "primary(db) == n2 and running(vm) and owner(vm) != n2", after: move, within: 30s, hold: 5s}]
  sometimes: [{id: in-the-way, that: "owner(vm) == n2"}]
