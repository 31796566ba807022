# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-of-two-serves-alone-when-wait-for-all-is-off
summary: Both nodes lose power and one returns. Without wait-for-all it fences the other, which joins later.
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true, wait-for-all: false}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {when: stable and members == all, attribute: {node: n1, name: kept}}
  - {after: 2s, power-off: all}
  - {after: 1s, id: alone, power-on: n2}
  - {when: done(alone) and running(app), id: back, power-on: n1}

expect:
  never:
    - {id: survivor-fenced, that: fenced(n2)}
  eventually:
    - {id: serves, that: owner(app) == n2, after: alone, within: 1m}
    - {id: whole, that: stable and members == all, after: back, within: 1m}
  sometimes:
    - {id: fenced, that: fenced(n1)}
