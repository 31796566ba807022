# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slight-loss-does-not-tell-which-end-of-a-bad-link-is-at-fault
summary: One link loses most packets. One of its ends also loses a few on all links, too few for evidence. Either end may be fenced, and L2 allows both.
tags: [gray]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 3s, link: {from: n2, loss: 12%}}
  - {at: 20s, id: bad, link: {from: n3, to: n2, loss: 70%}}

expect:
  never:
    - {id: bystander, that: "fenced(n1)"}
  eventually:
    - {id: one-end, that: "fenced(n2) or fenced(n3)", after: bad, within: 1m}
  sometimes:
    - {id: the-better-end, that: "fenced(n3)"}
