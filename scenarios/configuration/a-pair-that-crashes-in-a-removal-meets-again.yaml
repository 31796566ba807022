# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-that-crashes-in-a-removal-meets-again
summary: Both members restart when only one has applied the removal of a remote node. That one proves to the other that the node is off.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, edge: {remote: true}}
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, reconfigure: {without: [edge]}}
  - {when: "change(n1) != change(n2)", id: crash, crash: {node: [n1, n2], down-for: 1s, boots-in: 1s}}

expect:
  always:
    - {id: no-fencing, that: "not fenced(any)"}
  eventually:
    - {id: together, that: "change(n1) == 1 and change(n2) == 1 and running(db) and stable", after: crash, within: 30s, hold: 5s}
  sometimes:
    - {id: apart, that: "done(crash) and change(n1) != change(n2)"}
