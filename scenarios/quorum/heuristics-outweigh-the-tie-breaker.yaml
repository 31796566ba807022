# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: heuristics-outweigh-the-tie-breaker
summary: Four nodes split evenly, and a node in the half of the tie-breaker fails its heuristics. The other half gets the vote.
tags: [failover]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4]
  quorum:
    device: {host: arbiter, heuristics: {mode: sync, exec: {uplink: /usr/bin/true}}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 4, keys: 2, rate: 2/s, from: 5s, until: 40s}

steps:
  - {at: 10s, fail-witness: {how: heuristics, from: n2}}
  - {at: 10s..11s, id: split, partition: [[n1, n2], [n3, n4]]}

expect:
  always:
    - {id: spared, that: "powered(n3) and powered(n4)", from: split}
  eventually:
    - {id: moved, that: "active_on(n3) == 1 or active_on(n4) == 1", after: split, within: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
