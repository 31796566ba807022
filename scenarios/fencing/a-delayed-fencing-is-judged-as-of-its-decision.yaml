# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-delayed-fencing-is-judged-as-of-its-decision
summary: A daemon restarts just after it was lost, and stays out while the heuristic of its fencing is slow. It is healthy by the time of the request, and L2 accepts that.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 300ms}
  fencing:
    - {id: ping, agent: fence_heuristics_ping}
    - {id: pdu, agent: "sim:power-switch"}
  fencing-topology: {all: [[ping, pdu]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 9s, fail-device: {device: ping, how: slow, takes: 8s, count: 1}}
  - {at: 10s, id: fault, kill: {node: n3, down-for: 2s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: recovers, that: "running(app)", after: fault, within: 40s, hold: 15s}
  sometimes:
    - {id: fenced-late, that: "fenced(n3)", from: 18s}
