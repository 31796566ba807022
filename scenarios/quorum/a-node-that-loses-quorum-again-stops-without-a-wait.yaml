# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-loses-quorum-again-stops-without-a-wait
summary: The daemon of n1 restarts beside app, joins and is disconnected at once. It does not wait for the others again, and stops app.
tags: [quorum, partition]
seeds: 1..100
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s, fast-detection: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 10s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - at: 30s..31s
    id: dead
    kill: {node: n1, down-for: 200ms}
  - after: 1s..1500ms
    id: cut
    drop: {from: n1, to: [n2, n3], both-ways: true}
  - at: 60s
    heal: all

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: together-again, that: "members == all and quorate(n1) and owner(app) == n1", after: dead, within: 1200ms}
    - {id: stopped, that: "active_on(n1) == 0", after: cut, within: 5s}
    - {id: recovered, that: "running(app)", after: cut, within: 20s, hold: 10s}
  sometimes:
    - {id: alone-with-it, that: "not quorate(n1) and owner(app) == n1", from: cut}
