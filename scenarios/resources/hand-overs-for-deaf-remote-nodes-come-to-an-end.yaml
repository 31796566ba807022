# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: hand-overs-for-deaf-remote-nodes-come-to-an-end
summary: Three remote nodes hear nothing, and each member takes the one that it does not hear for well. No member hands over twice, so they are fenced.
tags: [remote, partition]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, x1: {remote: true}, x2: {remote: true}, x3: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 10s, id: deaf, link: {from: [n1, n2, n3], to: [x1, x2, x3], loss: 100%}}
  - {at: 10s, link: {from: x1, to: n1, loss: 100%}}
  - {at: 10s, link: {from: x2, to: n2, loss: 100%}}
  - {at: 10s, link: {from: x3, to: n3, loss: 100%}}

expect:
  never:
    - {id: member-fenced, that: "fenced(n1) or fenced(n2) or fenced(n3)"}
  eventually:
    - {id: recovered, that: "fenced(x1) and running(web) and owner(web) != x1", after: deaf, within: 20s, hold: 5s}
  sometimes:
    - {id: handed-over, that: "dc == n3"}
