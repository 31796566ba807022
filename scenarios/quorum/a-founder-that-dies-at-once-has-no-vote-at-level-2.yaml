# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n2 sees its first quorum, but is killed before it has stored that. Only n3 could give the cluster its quorum back.
ocf: 1
name: a-founder-that-dies-at-once-has-no-vote-at-level-2
summary: Two of three nodes found a cluster at protocol level 2, and one is killed at that instant. It returns without a vote, so they wait.
tags: [converges, upgrade]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

protocol-levels: {from: 2, to: 6}

steps:
  - {at: 0s, disk: {node: n3, how: full}}
  - {when: "quorate(n2)", id: death, kill: {node: n2, down-for: 1s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: returns, that: "up(n2)", after: death, within: 5s, hold: 10s}
  sometimes:
    - {id: waits, that: "up(n2) and not quorate(n1)", from: 10s}
