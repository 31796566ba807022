# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fenced-node-of-a-pair-leaves-its-peer-on
summary: A split pair fences storage first and power second. The loser keeps quorum, and must not switch the winner off.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: san, agent: "sim:storage", delay: {n2: 5s}}
    - {id: pdu, agent: "sim:power-switch"}
  fencing-topology: {n1: [san, pdu], n2: [san, pdu]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, id: split, for: 40s, partition: [[n1], [n2]]}

expect:
  never:
    - {id: winner-stays, that: "fenced(n1)"}
  eventually:
    - {id: runs, that: "done(split) and active(app) == 1", after: split, within: 2m, hold: 5s}
  sometimes:
    - {id: loser-fenced, that: "fenced(n2)"}
