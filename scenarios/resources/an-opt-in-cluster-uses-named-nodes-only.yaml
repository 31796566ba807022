# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-opt-in-cluster-uses-named-nodes-only
summary: With symmetric-cluster false a service fails over to the node that has a score of zero. It never runs on the node without a score, not even after a move.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  properties: {symmetric-cluster: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", prefer: {n1: 100, n3: 0}}

steps:
  - {at: 30s, move: {resource: web, to: n2}}
  - {at: 40s, id: die, crash: {node: n1, down-for: 30s}}

expect:
  never:
    - {id: not-named, that: "owner(web) == n2"}
  eventually:
    - {id: fails-over, that: "running(web) and owner(web) == n3", after: die, within: 15s, hold: 5s}
  sometimes:
    - {id: at-home, that: "owner(web) == n1", until: die}
