# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-coordinator-that-loses-a-remote-node-hands-over
summary: A remote node is in contact with every member but the coordinator. Another member coordinates from then on, and nothing is fenced or stopped.
tags: [remote, partition]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, n5: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {at: 9s, link: {from: edge, to: n2, loss: 100%}}
  - {at: 15s..16s, id: cut, link: {from: n1, to: edge, loss: 100%}}

expect:
  always:
    - {id: stays, that: "owner(web) == edge and not fenced(any)", from: cut}
  eventually:
    - {id: handed-over, that: "dc == n3 and stable", after: cut, within: 5s, hold: 20s}
  sometimes:
    - {id: first-coordinator, that: "dc == n1 and owner(web) == edge"}
