# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-end-of-a-cut-that-knows-why-leads
summary: The second member no longer hears a lossy coordinator, and so misses that the others exclude it. They wait for the second member to lead, and it does.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {count: 5}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 5s, link: {from: n1, to: [n2, n3], loss: 30%}, for: 30s}
  - {at: 12s, id: cut, drop: {from: n1, to: n2}, for: 25s}
  - {at: 12s, link: {from: n4, to: n1, loss: 45%}, for: 25s}

expect:
  never:
    - {id: bystander-fenced, that: "fenced(n3) or fenced(n4) or fenced(n5)"}
  eventually:
    - {id: one-end-fenced, that: "fenced(n1) or fenced(n2)", after: cut, within: 16s}
  sometimes:
    - {id: lossy-node-fenced, that: "fenced(n1)"}
