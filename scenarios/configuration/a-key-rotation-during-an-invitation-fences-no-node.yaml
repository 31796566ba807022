# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-key-rotation-during-an-invitation-fences-no-node
summary: The key is replaced while a node is invited. That node joins in time or is turned away.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 0s, reconfigure: {without: [n3], two-node: true}}
  - {at: 5s, id: add, add-node: n3}
  - {at: 4900ms..5100ms, rotate-key: n2}
  - {at: 50s, id: end, heal: all}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and not fenced(any)", from: add}
    - {id: rotated, that: "change(n1) >= 3", from: end}
  eventually:
    - {id: begins, that: "change(n1) >= 2", after: add, within: 30s}
  sometimes:
    - {id: joins, that: "quorate(n3)", from: end}
    - {id: is-turned-away, that: "not quorate(n3)", from: end}
