# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: leaves-and-locks-survive-random-faults
summary: Programs watch the leaves of all members while operators lock nodes and random faults strike. Each program is told the steps in their order.
tags: [chaos, workload]
seeds: 1..50
limit: 20m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

workload:
  - {id: programs, kind: leave-watchers, clients: 9, think: exp(500ms), from: 3s, until: 30s}

steps:
  - {at: 5s, id: swarm, for: 30s, chaos: {mean-gap: 2s, then: heal-core}}
  - {at: 6s..20s, lock-node: random, for: 1s..10s}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: over, that: "done(swarm)", after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: programs-are-awaited, that: "awaited(any) > 1"}
