# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-a-carrier-stops-before-the-others-miss-it
summary: The cable of n1 is pulled. n1 gives its quorum up at once, and has stopped its resource when the others leave it out.
tags: [network]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 20s..21s, id: pulled, unplug: n1}

expect:
  always:
    - {id: others-keep-quorum, that: "quorate(n2) and quorate(n3)", from: 5s}
  eventually:
    - {id: gives-up, that: "not quorate(n1)", after: pulled, within: 300ms, hold: 5s}
    - {id: failover, that: "running(app) and owner(app) != n1", after: pulled, within: 10s}
  sometimes:
    - {id: stopped-first, that: "active(app) == 0 and members(n2) == all", from: pulled}
