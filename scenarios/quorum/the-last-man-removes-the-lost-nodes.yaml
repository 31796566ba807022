# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-man-removes-the-lost-nodes
summary: One of three nodes is left by last-man-standing. It removes the others one by one and then the rules, and never loses quorum.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  quorum: {auto-tie-breaker: true, last-man-standing: true, last-man-standing-window: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 3, keys: 2, rate: 2/s, from: 5s, until: 60s}

steps:
  - {at: 10s, id: first, power-off: n3}
  - {at: 20s, power-off: n2}
  - {at: 30s, reconfigure: {without: [n3]}}
  - {at: 40s, reconfigure: {without: [n2, n3]}}
  - {at: 50s, id: last, reconfigure: {without: [n2, n3], quorum: {}}}

expect:
  always:
    - {id: stands, that: "quorate(n1) and running(vip)", from: first}
  eventually:
    - {id: changed, that: "change(n1) == 3", after: last, within: 20s, hold: 5s}
  sometimes:
    - {id: alone, that: "members(n1) == n1"}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
