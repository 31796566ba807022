# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-resource-moves-when-all-disks-are-slow
summary: All disks are slow, so no node is a better place for the database.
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
  - {at: 30s, id: sick, disk: {node: all, how: slow, takes: 600ms..900ms}, for: 2m}

expect:
  always:
    - {id: stays, that: "running(db) and owner(db) == n1", from: 10s}
  eventually:
    - {id: over, that: "done(sick) and stable", after: sick, within: 3m, hold: 30s}
  sometimes:
    - {id: whole, that: "done(sick) and members == all"}
