# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lost-remote-node-is-fenced-before-its-resources-move
summary: A remote node is cut off from all members. They fence it, recover its resource, and attach it again when it is back.
tags: [remote, fencing]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {when: "owner(web) == edge and stable", id: cut, for: 20s, partition: [[n1, n2, n3], [edge]]}
  - {at: 35s, id: back, power-on: edge}

expect:
  always:
    - {id: members-stay, that: "not fenced(n1) and not fenced(n2) and not fenced(n3)"}
  eventually:
    - {id: recovered, that: "fenced(edge) and running(web)", within: 30s}
    - {id: returns, that: "owner(web) == edge", after: back, within: 1m, hold: 5s}
  sometimes:
    - {id: taken-over, that: "takeover(web)"}
