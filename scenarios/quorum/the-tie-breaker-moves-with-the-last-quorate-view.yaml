# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-tie-breaker-moves-with-the-last-quorate-view
summary: The lowest node dies, so the next one breaks the tie. When the first returns in the other half, that half has no quorum.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4]
  quorum: {auto-tie-breaker: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 4, keys: 2, rate: 2/s, from: 5s, until: 60s}

steps:
  - {at: 10s, id: first, power-off: n1}
  - {at: 20s, power-off: n4}
  - {at: 30s, partition: [[n1, n4], [n2, n3]]}
  - {at: 31s, id: back, power-on: all}
  - {at: 70s, id: healed, heal: all}

expect:
  always:
    - {id: goes-on, that: "quorate(n2)", from: first}
    - {id: stale, that: "not quorate(n1)", from: back, until: healed}
  eventually:
    - {id: whole, that: "members == all and running(vip)", after: healed, within: 30s}
  sometimes:
    - {id: met, that: "up(n1) and up(n4)", from: back, until: healed}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
