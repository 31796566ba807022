# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-man-stands-and-a-stale-majority-waits
summary: Five nodes shrink to one, which dies too. The other four return, and wait for it, because only it has the last writes.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  quorum: {auto-tie-breaker: true, last-man-standing: true, last-man-standing-window: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 5, keys: 2, rate: 2/s, from: 5s, until: 120s}

steps:
  - {at: 10s, id: first, power-off: [n4, n5]}
  - {at: 20s, power-off: n3}
  - {at: 30s, power-off: n2}
  - {at: 40s, id: last, power-off: n1}
  - {at: 41s, id: others, power-on: [n2, n3, n4, n5]}
  - {at: 80s, id: back, power-on: n1}

expect:
  always:
    - {id: stands, that: "not powered(n1) or (quorate(n1) and running(vip))", from: first, until: last}
    - {id: waits, that: "not quorate(any)", from: others, until: back}
  eventually:
    - {id: whole, that: "members == all and running(vip)", after: back, within: 1m}
  sometimes:
    - {id: alone, that: "members(n1) == n1 and quorate(n1)"}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
