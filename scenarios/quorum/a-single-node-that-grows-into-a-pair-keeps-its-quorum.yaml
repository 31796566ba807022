# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-single-node-that-grows-into-a-pair-keeps-its-quorum
summary: A node that has been the whole cluster has seen all, so it does not wait for the peer that is added.
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 5s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, id: grow, for: 1ms, reconfigure: {without: [n2]}}

expect:
  always: [{id: once, that: "active(app) <= 1"}]
  eventually: [{id: runs, that: running(app) and members == all, after: grow, within: 2m}]
  sometimes: [{id: alone, that: "quorate(n1) and members(n1) == [n1]"}]
