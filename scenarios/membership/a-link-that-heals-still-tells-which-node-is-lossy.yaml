# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-link-that-heals-still-tells-which-node-is-lossy
summary: Most packets of the coordinator are lost. Two of its links break before they count as bad, and one heals. The coordinator is left out, not the well end of the other.
tags: [gray]
seeds: [1..50, 1590]
limit: 1m

cluster:
  nodes: {count: 4}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {latency: "pareto(300us, 1.1)", loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 12s..13s, id: loss, link: {from: n1, loss: 60%}, for: 10s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n2) or fenced(n3) or fenced(n4)"}
  eventually:
    - {id: well-nodes-go-on, that: "done(loss) and quorate(n2) and quorate(n3)", after: loss, within: 20s}
  sometimes:
    - {id: lossy-node-fenced, that: "fenced(n1)"}
