# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-leaves-before-its-reserve-is-gone
summary: The disk of n1 is full, and its reserve runs out. It leaves in order with a service that is pinned to it, and joins by itself when there is space.
tags: [disk]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}, meta: {resource-stickiness: INFINITY}}

steps:
  - {at: 20s, id: full, disk: {node: n1, how: no-space, takes: 5s}}
  - {at: 60s, id: space, disk: {node: n1, how: ok}}

expect:
  always:
    - {id: not-fenced, that: "fence_attempts(n1) == 0"}
  eventually:
    - {id: leaves, that: "down(n1) and running(app) and owner(app) != n1", after: full, within: 20s, hold: 15s}
    - {id: back, that: "members == all and attributes(n2) == 0", after: space, within: 15s, hold: 5s}
  sometimes:
    - {id: away, that: "down(n1)", from: full}
