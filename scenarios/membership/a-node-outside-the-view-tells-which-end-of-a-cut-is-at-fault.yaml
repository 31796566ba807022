# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-outside-the-view-tells-which-end-of-a-cut-is-at-fault
summary: A member does not hear a node that is left out and still runs. Then it loses a younger member too. The member with two broken links is left out.
tags: [gray]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4, n5, n6]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 4s, fail-device: {device: pdu, how: error}, for: 21s}
  - {at: 5s, drop: {from: n6, to: [n3, n4]}}
  - {at: 12s..14s, id: cut, drop: {from: n5, to: n4}}
expect:
  never:
    - {id: better-end-fenced, that: "fenced(n5)"}
  eventually:
    - {id: settled, that: "fenced(n4) and quorate(n5)", after: cut, within: 60s, hold: 5s}
  sometimes:
    - {id: left-out, that: "quorate(n5) and not quorate(n4)", from: cut}
