# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: earlier-losses-tell-which-end-is-lossy
summary: A member misses a third of the packets of two peers. One of these links breaks while the other seems good for a moment. No well peer is fenced.
tags: [gray]
seeds: [292, 449, 738, 1..50]
limit: 1m

cluster:
  nodes: {count: 6}
  timing: {token: 300ms, join: 1ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {latency: "pareto(300us, 1.1)", duplicate: 1%, reorder: 2%}

steps:
  - {at: 0s, id: loss, link: {from: [n4, n5], to: n6, loss: 33%, duplicate: 14%, reorder: 19%}, for: 28s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n4) or fenced(n5)"}
  eventually:
    - {id: well-nodes-go-on, that: "done(loss) and quorate(n4) and quorate(n5)", after: loss, within: 40s}
  sometimes:
    - {id: lossy-node-fenced, that: "fenced(n6)"}
