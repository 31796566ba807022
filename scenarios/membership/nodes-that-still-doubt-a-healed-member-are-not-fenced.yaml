# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-that-still-doubt-a-healed-member-are-not-fenced
summary: A lossy node with many votes heals just as a member dies, and gives quorum to the first node that hears it. The others join once their doubts have ended.
tags: [gray]
seeds: 343..392
limit: 2m

cluster:
  nodes: {n1: {votes: 2}, n2: {}, n3: {votes: 2}, n4: {votes: 0}, n5: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 4s, fail-device: {device: pdu, how: error}, for: 21s}
  - {at: 5s, link: {from: n1, to: n3, loss: 70%}, for: 10s}
  - {at: 5s, link: {from: n1, to: [n2, n4, n5], loss: 70%}, for: 20s}
  - {at: 22s..24s, id: dead, power-off: n5}
expect:
  never:
    - {id: well-node-fenced, that: "fenced(n2) or fenced(n3) or fenced(n4)"}
  eventually:
    - {id: together, that: "fenced(n1) or (fenced(n5) and quorate(n2))", after: dead, within: 30s, hold: 5s}
  sometimes:
    - {id: apart, that: "quorate(n3) and not quorate(n2)", from: dead}
