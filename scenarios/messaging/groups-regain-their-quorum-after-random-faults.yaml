# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: groups-regain-their-quorum-after-random-faults
summary: Silent programs stay for long in groups with each kind of quorum, while the seed chooses the faults of 40 seconds. They are told the quorum that the rule gives.
tags: [chaos, workload]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: members, kind: quorum-members, clients: 24, keys: 4, think: exp(1s), from: 1s, until: 55s}

steps:
  - {at: 5s, id: swarm, for: 40s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: goes-on, that: "done(swarm) and quorate(majority)", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: members-meet, that: "group_members(n1) > 15"}
