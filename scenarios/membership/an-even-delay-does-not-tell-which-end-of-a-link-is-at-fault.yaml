# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-even-delay-does-not-tell-which-end-of-a-link-is-at-fault
summary: One link of a node breaks, and another one has a delay that makes no heartbeat late. The older end stays, and L2 does not object.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {count: 3}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 15s, link: {from: n1, to: n2, both-ways: true, latency: 150ms}, for: 30s}
  - {at: 15s, id: late, link: {from: n1, to: n3, both-ways: true, latency: 4s..12s}, for: 30s}

expect:
  never:
    - {id: bystander-fenced, that: "fenced(n2)"}
  eventually:
    - {id: younger-end-fenced, that: "fenced(n3)", after: late, within: 15s}
  sometimes:
    - {id: older-end-goes-on, that: "fenced(n3) and quorate(n1)"}
