# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: half-of-the-votes-win-without-a-carrier-against-a-minority
summary: Two nodes lose their cables. One has half of the votes and gets the quorum disk. The healthy nodes have too few votes to compete, and are fenced.
tags: [quorum, fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {}, n3: {votes: 3}, n4: {}}
  quorum: {disk: {device: "/dev/qa"}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 100s, id: pull, for: 1m, unplug: [n1, n3]}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: wins, that: "quorate(n3) and fenced(n2)", after: pull, within: 1m}
  sometimes:
    - {id: loses, that: "up(n2) and not quorate(n2)", from: 100s}
