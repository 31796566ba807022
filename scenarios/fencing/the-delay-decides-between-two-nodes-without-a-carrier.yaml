# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-delay-decides-between-two-nodes-without-a-carrier
summary: The direct cable of a pair is pulled. Both nodes wait equally long, and the first node keeps its lead.
tags: [fencing, two-node]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 20s, id: pulled, unplug: [n1, n2]}

expect:
  always:
    - {id: spared, that: "powered(n1)"}
  eventually:
    - {id: takes-over, that: "running(app) and owner(app) == n1", after: pulled, within: 20s, hold: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
