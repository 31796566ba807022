# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: groups-registers-and-events-survive-dense-faults
summary: Programs on five nodes speak in groups, write registers and publish events, with a fault each second. The runs are short, so that 100,000 seeds fit an hour.
tags: [chaos, workload]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..3s}
    - {id: boards, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

network:
  default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}

workload:
  - {id: members, kind: group-member, clients: 8, keys: 2, think: exp(300ms), from: 1s, until: 18s}
  - {id: silent, kind: quorum-members, clients: 8, keys: 2, think: exp(1s), from: 1s, until: 18s}
  - {id: registers, kind: state-register, clients: 5, keys: 3, rate: 10/s, from: 1s, until: 18s}
  - {id: events, kind: events, clients: 4, keys: 2, think: exp(300ms), from: 1s, until: 18s}

steps:
  - {at: 2s, id: swarm, for: 12s, chaos: {mean-gap: 1s, then: heal-core}}

expect:
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
  always:
    - {id: app-once, that: "active(app) <= 1"}
  eventually:
    - {id: goes-on, that: "done(swarm) and quorate(majority)", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
    - {id: members-meet, that: "group_members(n1) > 5"}
