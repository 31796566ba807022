# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-a-slow-disk-hands-its-resources-over
summary: The disk of n1 is slow for two minutes. The database moves away without fencing, and returns long after the disk is well.
tags: [disk]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  properties: {sick-node-handover: 20s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 30s, id: sick, disk: {node: n1, how: slow, takes: 600ms..900ms}, for: 2m}

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
    - {id: not-at-once, that: "owner(db) != n1 and running(db)", until: 50s}
    - {id: not-back-early, that: "owner(db) == n1", from: 90s, until: 5m}
  eventually:
    - {id: back, that: "running(db) and owner(db) == n1", after: sick, within: 7m, hold: 30s}
  sometimes:
    - {id: handed-over, that: "running(db) and owner(db) != n1"}
