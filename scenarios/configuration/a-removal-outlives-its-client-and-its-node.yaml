# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removal-outlives-its-client-and-its-node
summary: The client of a removal dies, and the member that has accepted it loses its power. Another member finishes it.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 4s, id: remove, remove-node: n5}
  - {at: 4300ms, kill-client: config}
  - {at: 4300ms..5500ms, id: loss, power-off: n1}

expect:
  eventually:
    - {id: removed, that: "change(n2) == 1 and not up(n5) and running(web)", after: loss, within: 30s, hold: 5s}
  always:
    - {id: leaves-cleanly, that: "not fenced(n5)"}
  sometimes:
    - {id: is-open, that: "up(n5) and change(n2) == 0", from: loss}
