# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-first-member-to-miss-a-node-does-not-leave-the-majority
summary: Two nodes have lossy links, and one of them holds an agreement up until it is fenced. The member that misses it first stays with the others.
tags: [gray]
seeds: [1..50, 89, 162]
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 500ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {latency: "pareto(300us, 1.1)", loss: 1%}

steps:
  - {at: 5s, id: loss, link: {from: [n2, n4], both-ways: true, loss: 35%}, for: 20s}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n1) and quorate(n3) and quorate(n5)", from: 3s}
  eventually:
    - {id: calm, that: "done(loss) and stable", after: loss, within: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
