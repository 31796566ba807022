# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-removals-take-turns
summary: Two operators remove n2 and n3 of three at about the same time. n1 keeps its quorum and its service.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 4s, id: first, remove-node: n3}
  - {at: 4s..5s, remove-node: n2}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and quorate(n1) and not fenced(any)", from: first}
  eventually:
    - {id: removed, that: "change(n1) == 2 and not up(n2) and not up(n3)", after: first, within: 30s, hold: 5s}
  sometimes:
    - {id: pair, that: "change(n1) == 1"}
