# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-long-join-leaves-time-to-repeat-a-proposal
summary: The join is nearly as long as the time for an answer. The coordinator dies while some packets are lost. No well member is refused.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 300ms, join: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {loss: 8%}

steps:
  - {at: 3s..4s, id: death, power-off: n1}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n2) and quorate(n3) and quorate(n4) and quorate(n5)", from: 3s}
  eventually:
    - {id: recovered, that: "fenced(n1) and stable", after: death, within: 5s}
  sometimes:
    - {id: new-view, that: "members == [n2, n3, n4, n5]"}
