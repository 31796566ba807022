# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-key-rotation-outlives-its-client-and-its-node
summary: The client of a rotation dies, and the member that has accepted it crashes between the two revisions. The rotation ends once that is back.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 4s, id: rotate, rotate-key: n2}
  - {when: "change(n2) == 1", kill-client: config}
  - {when: "change(n2) == 1", id: crash, crash: {node: n2, down-for: 5s..40s}}

expect:
  always:
    - {id: serves, that: "owner(web) == n1 and not fenced(n1) and not fenced(n3)", from: rotate}
  eventually:
    - {id: rotated, that: "change(n2) == 2 and members(n1) == all", after: crash, within: 90s, hold: 5s}
  sometimes:
    - {id: has-both-keys, that: "change(n1) == 1 and not up(n2)"}
