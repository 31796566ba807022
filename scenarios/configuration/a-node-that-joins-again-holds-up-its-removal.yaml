# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-joins-again-holds-up-its-removal
summary: n4 starts again around the moment of its removal, and gets its resource back. No node forgets n4 before it has left once more.
tags: [configuration]
seeds: [1..10, 11..20, 21..50]

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n4: INFINITY}}

steps:
  - {at: 3s, restart: {node: n4, down-for: 3600ms..4800ms}}
  - {at: 8s, id: remove, reconfigure: {without: [n4]}}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
    - {id: the-others-go-on, that: "quorate(n1) and ousted(n1) == 0 and not fenced(any)", from: remove}
  eventually:
    - {id: removed, that: "change(n1) == 1 and running(db) and owner(db) != n4", after: remove, within: 20s, hold: 5s}
  sometimes:
    - {id: holds-it-up, that: "owner(db) == n4 and change(n1) == 0", from: remove}
    - {id: comes-too-late, that: "up(n4) and change(n1) == 1 and not quorate(n4)"}
