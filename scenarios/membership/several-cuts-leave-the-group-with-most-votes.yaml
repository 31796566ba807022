# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: several-cuts-leave-the-group-with-most-votes
summary: A node with three votes is cut from two members, and two other members from each other. Only a group with that node has most votes, so it stays.
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {votes: 3}, n2: {}, n3: {}, n4: {}, n5: {}, n6: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 10s, id: cuts, drop: {from: [n2, n3], to: n1}, for: 20s}
  - {at: 10s, drop: {from: n4, to: n5}, for: 20s}

expect:
  always:
    - {id: keeps-quorum, that: "quorate(n1) and quorate(n6)", from: cuts}
  eventually:
    - {id: others-fenced, that: "fenced(n2) and fenced(n3)", after: cuts, within: 15s}
  sometimes:
    - {id: one-end-fenced, that: "fenced(n5)"}
