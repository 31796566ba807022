# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-nodes-with-unequal-votes-are-no-pair
summary: A removal leaves a node with two votes and one with none. The first keeps quorum while the second is off.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: {n1: {votes: 2}, n2: {votes: 0}, n3: {votes: 0}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: removal, reconfigure: {without: [n2]}}
  - {at: 5s..8s, power-off: n3}

expect:
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: serves, that: "quorate(n1) and running(web) and down(n3)", after: removal, within: 30s, hold: 20s}
  sometimes:
    - {id: alone, that: "down(n2) and down(n3)"}
