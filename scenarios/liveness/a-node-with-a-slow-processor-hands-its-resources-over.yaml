# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-a-slow-processor-hands-its-resources-over
summary: The processor of n3 is slow again and again, though its heartbeats suffice. n3 says so, and the database moves away without fencing.
tags: [gray]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  properties: {sick-node-handover: 10s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 30s, id: sick, slow: {node: n3, takes: 51ms..55ms}, for: 1800ms, every: 4s, times: 15}

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
    - {id: not-at-once, that: "owner(db) != n3 and running(db)", until: 40s}
  eventually:
    - {id: handed-over, that: "running(db) and owner(db) != n3", after: sick, within: 25s, hold: 1m}
    - {id: back, that: "done(sick) and running(db) and owner(db) == n3", after: sick, within: 4m, hold: 10s}
  sometimes:
    - {id: stopped-in-order, that: "active(db) == 0 and member(n3)", from: sick}
