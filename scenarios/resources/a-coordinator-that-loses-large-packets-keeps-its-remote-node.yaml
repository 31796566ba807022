# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-coordinator-that-loses-large-packets-keeps-its-remote-node
summary: A long attribute is stuck on the way from the coordinator to a remote node. The next views still reach that node, so it is not fenced.
tags: [remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {at: 8s, attribute: {node: all, name: note, value: "a text of each node, so long that all do not fit in a packet"}}
  - {at: 10s, id: fault, for: 30s, link: {from: n1, drop-larger: 300B}}
  - {at: 12s..14s, restart: {node: n3, down-for: 2s}}

expect:
  always:
    - {id: stays, that: "owner(web) == edge and not fenced(edge)", from: fault}
  eventually:
    - {id: over, that: "done(fault) and member(n3) and stable", after: fault, within: 40s, hold: 5s}
  sometimes:
    - {id: member-left, that: "dc == n1 and not member(n3)", from: fault}
