# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: losing-only-the-arbiter-stops-nothing
summary: The arbiter is down while both nodes run, and again after one of them has got its vote. Neither costs quorum.
tags: [failover]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 2, keys: 2, rate: 2/s, from: 5s, until: 40s}

steps:
  - {at: 10s, id: down, fail-witness: {how: down}, for: 12s}
  - {at: 25s, id: lost, power-off: n2}
  - {at: 28s, id: again, fail-witness: {how: cut}, for: 15s}

expect:
  always:
    - {id: both, that: "quorate(n1) and owner(vip) == n1", from: down, until: lost}
    - {id: alone, that: "quorate(n1)", from: again}
    - {id: stays, that: "owner(vip) == n1", from: down}
  eventually:
    - {id: over, that: "done(again)", after: again, within: 20s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
