# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-keeps-its-resources-when-its-member-dies
summary: A remote node is attached to the coordinator. That member dies, the next one attaches the node, and nothing stops.
tags: [remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {when: "owner(web) == edge and stable", id: loss, power-off: dc}

expect:
  always:
    - {id: stays, that: "owner(web) == edge and quorate(edge) and not fenced(edge)", from: loss}
  eventually:
    - {id: over, that: "fenced(any) and stable", after: loss, within: 20s, hold: 15s}
  sometimes:
    - {id: member-fenced, that: "fenced(any)"}
