# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-locked-node-stays-while-quorum-needs-it
summary: Two of three nodes are locked at once. One leaves, and the other stays without resources, because no operator could unlock a cluster without quorum.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, id: locked, lock-node: [n1, n2]}

expect:
  always:
    - {id: quorum, that: "quorate(n3) and not fenced(any)", from: locked}
  eventually:
    - {id: one-leaves, that: "not (up(n1) and up(n2)) and owner(app) == n3", after: locked, within: 5s, hold: 10s}
  sometimes:
    - {id: one-stays, that: "up(n1) and not up(n2)", from: locked}
