# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-coordinator-displaces-no-well-member
summary: The coordinator misses half of the packets. One link breaks before it counts as bad, and another one is bad. The coordinator is left out, not the well end.
tags: [gray]
seeds: [1..10, 25..64]
limit: 1m

cluster:
  nodes: {count: 3}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

network:
  default: {latency: "pareto(300us, 1.1)", loss: 1%, duplicate: 1%, reorder: 2%}

steps:
  - {at: 12s..13s, id: loss, link: {to: n1, loss: 50%}, for: 10s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n2) or fenced(n3)"}
  eventually:
    - {id: well-nodes-go-on, that: "done(loss) and quorate(n2) and quorate(n3)", after: loss, within: 20s}
  sometimes:
    - {id: lossy-node-fenced, that: "fenced(n1)"}
