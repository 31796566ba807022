# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Both nodes are impaired, so both wait, and the configured delay decides. L2 must allow either to win.
ocf: 1
name: a-slow-node-may-win-against-one-without-a-carrier
summary: One node of a pair becomes slow, and the cable of the other is pulled. Exactly one of them is fenced.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 10s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 60s, slow: {node: n1, takes: 100ms..400ms}}
  - {when: "members(n2) == [n2]", from: 15s, id: cable, for: 55s, unplug: n2}

expect:
  always:
    - {id: one-survives, that: "powered(n1) or powered(n2)"}
  eventually:
    - {id: decided, that: "fenced(any) and running(app)", after: cable, within: 90s}
  sometimes:
    - {id: slow-node-wins, that: "fenced(n2)"}
