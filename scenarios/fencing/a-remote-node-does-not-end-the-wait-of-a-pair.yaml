# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-does-not-end-the-wait-of-a-pair
summary: Both members of a pair leave together, and their remote nodes see that. Neither has quorum alone afterwards, or each would commit without the other.
tags: [remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}, x2: {remote: true}}
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 5s, restart: {node: n1, down-for: 35s}}
  - {at: 5s, restart: {node: n2, down-for: 2s}}
  - {at: 10s..20s, restart: {node: x1, down-for: 5s}}
  - {at: 35s, for: 20s, id: cut, power-off: n2}

expect:
  never:
    - {id: alone, that: "quorate(n2) and down(n1) and down(x1)"}
  eventually:
    - {id: together, that: "quorate(n1) and quorate(n2)", after: cut, within: 60s}
  sometimes:
    - {id: waits, that: "up(n1) and down(n2) and not quorate(n1)"}
