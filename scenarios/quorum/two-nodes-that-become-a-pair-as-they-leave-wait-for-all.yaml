# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-nodes-that-become-a-pair-as-they-leave-wait-for-all
summary: Two nodes get two-node while both leave, and start again in a split network. Each has seen the other leave, and neither may go on alone for that.
tags: [quorum, configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true}
  timing: {token: 5s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, restart: {node: all, down-for: 20s}}
  - {at: 10s..14s, reconfigure: {quorum: {two-node: true}}}
  - {at: 30s, id: split, for: 30s, partition: [[n1], [n2]]}
  - {at: 61s, power-on: all}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: together, that: "done(split) and members == all and running(app)", after: split, within: 2m, hold: 5s}
  sometimes:
    - {id: both-wait, that: "up(n1) and up(n2) and change(n1) == 1 and change(n2) == 1 and not quorate(n1)", during: split}
