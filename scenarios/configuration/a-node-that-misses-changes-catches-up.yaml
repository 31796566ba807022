# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-misses-changes-catches-up
summary: A node is off during two changes, and another one dies while the nodes take up a third. Programs on the others lose nothing.
tags: [configuration, remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, n5: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}
    - {id: cache, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 6s, id: away, power-off: n5}
  - {at: 12s, reconfigure: {remove: cache}}
  - {at: 18s, reconfigure: {remove: cache, reversed: true}}
  - {at: 24s, power-on: n5}
  - {at: 70s, id: third, reconfigure: {}}
  - {at: 70800ms..71500ms, crash: {node: n1}}

expect:
  always:
    - {id: the-others-go-on, that: "ousted(n2) == 0 and owner(web) == edge", from: away}
  eventually:
    - {id: caught-up, that: "change(n5) == 2 and members == [n1, n2, n3, n4, n5]", after: away, within: 60s}
    - {id: recovered, that: "running(db) and owner(db) != n1 and running(cache)", after: third, within: 20s}
  sometimes:
    - {id: dies-with-the-old-file, that: "down(n1) and change(n1) == 2 and change(n2) == 3"}
