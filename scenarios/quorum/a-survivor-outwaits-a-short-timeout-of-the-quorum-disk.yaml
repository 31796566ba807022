# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-survivor-outwaits-a-short-timeout-of-the-quorum-disk
summary: Adaptive detection finds a node dead before its lease at the quorum disk has ended. The survivor keeps its resources until the vote arrives.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  timing: {token: 5s}
  quorum: {disk: {device: "/dev/qa", timeout: 1s}}
  components: {liveness: adaptive}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: other, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 150s, power-off: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 100s}
  sometimes:
    - {id: waits, that: "not quorate(n2)", from: 150s}
