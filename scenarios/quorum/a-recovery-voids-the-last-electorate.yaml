# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-voids-the-last-electorate
summary: The last voters are lost. A node that died earlier has no quorum until the operator recovers the cluster on it.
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
  - {id: registers, kind: state-register, clients: 3, keys: 2, rate: 2/s, from: 5s, until: 8s}

steps:
  - {at: 10s, power-off: n3}
  - {at: 20s, power-off: [n1, n2]}
  - {at: 21s, id: back, power-on: n3}
  - {at: 60s, id: recover, recover: n3}

expect:
  always:
    - {id: waits, that: "not quorate(any)", from: back, until: recover}
  eventually:
    - {id: runs, that: "owner(vip) == n3", after: recover, within: 1m}
  sometimes:
    - {id: alone, that: "members(n3) == n3", from: back, until: recover}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
