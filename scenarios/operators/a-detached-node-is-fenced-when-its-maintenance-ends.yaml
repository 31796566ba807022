# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-detached-node-is-fenced-when-its-maintenance-ends
summary: The maintenance of a node ends while its daemon is stopped. Its service starts elsewhere only after the node has been fenced.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 10}}

steps:
  - {at: 10s, for: 30s, maintenance: n1}
  - {at: 15s, id: stop, leave: n1}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)", until: 39s}
  sometimes:
    - {id: detached, that: "not up(n1) and owner(app) == n1"}
  eventually:
    - {id: recovered, that: "fenced(n1) and running(app)", after: stop, within: 40s, hold: 5s}
