# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-is-no-witness-that-another-is-off
summary: Only n1 has attached edge again, and loses its disk. A second remote node still remembers that edge was once off, which must not spare edge its fencing.
tags: [remote, disk]
seeds: 1..50
limit: 3m

cluster:
  nodes: {n1: {}, n2: {}, edge: {remote: true}, other: {remote: true}}
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {at: 5s, power-off: edge}
  - {at: 15s, power-off: n2}
  - {at: 25s, power-on: edge}
  - {at: 35s, move: {resource: web, to: edge}}
  - {at: 45s, id: frozen, pause: {node: edge, for: 60s}}
  - {at: 45s, disk: {node: n1, how: replaced}}
  - {at: 46s, power-on: n2}

expect:
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: recovered, that: "running(web) and owner(web) != edge", after: frozen, within: 50s, hold: 5s}
  sometimes:
    - {id: remote, that: "owner(web) == edge and down(n2)"}
