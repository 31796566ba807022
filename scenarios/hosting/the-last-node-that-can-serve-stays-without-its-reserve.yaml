# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-node-that-can-serve-stays-without-its-reserve
summary: The disks of both nodes fill, and both reserves run out. Only one node leaves.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, id: full, for: 40s, disk: {node: all, how: no-space, takes: 100ms..5s}}

expect:
  always:
    - {id: serves, that: "running(app) and not fenced(any)", from: full, until: 50s}
  eventually:
    - {id: back, that: "done(full) and members == all", after: full, within: 60s}
  sometimes:
    - {id: leaves, that: "down(n2)", from: full}
