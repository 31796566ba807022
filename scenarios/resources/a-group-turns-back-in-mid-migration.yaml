# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-group-turns-back-in-mid-migration
summary: A group is sent back, and then to a third node, while only some members have migrated. It is never on three nodes, and arrives.
tags: [migration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: stack
      meta: {allow-migrate: true}
      group: [{id: db, agent: "ocf:heartbeat:Dummy"}, {id: app, agent: "ocf:heartbeat:Dummy"}, {id: web, agent: "ocf:heartbeat:Dummy"}]
      prefer: {n1: 100}

steps:
  - {at: 5s, move: {resource: stack, to: n2}}
  - {after: 100ms..800ms, id: back, move: {resource: stack, to: n1}}
  - {at: 15s, move: {resource: stack, to: n2}}
  - {after: 100ms..800ms, id: onward, move: {resource: stack, to: n3}}

expect:
  always:
    - {id: two-nodes-at-most, that: "active(stack) <= 2"}
  eventually:
    - {id: home, that: "active(stack) == 1 and owner(stack) == n1 and stable", after: back, within: 5s, hold: 3s}
    - {id: arrived, that: "active(stack) == 1 and owner(stack) == n3 and stable", after: onward, within: 5s, hold: 3s}
  sometimes:
    - {id: spread, that: "active(stack) == 2"}
