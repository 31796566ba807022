# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-retried-change-takes-effect-at-most-once
summary: Six clients retry their changes through random faults. The cluster keeps four sessions, so many expire before the retry.
tags: [chaos, workload]
seeds: 1..100
limit: 15m

cluster:
  nodes: [n1, n2, n3]
  properties: {client-sessions: 4}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
    - {id: boards, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: changes, kind: retried-changes, clients: 6, think: exp(300ms), from: 5s, until: 80s}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: goes-on, that: "done(swarm) and quorate(majority)", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
    - {id: much-was-written, that: "revision(n1) > 300"}
