# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-wiped-arbiter-votes-only-after-enrolment
summary: The arbiter loses its store as a pair splits, so neither node wins. Once they have met again, it decides the next split.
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
  - {at: 10s, id: first, partition: [[n1], [n2]], for: 10s}
  - {at: 10s, fail-witness: {how: wipe}}
  - {at: 30s, id: second, partition: [[n1], [n2]]}

expect:
  always:
    - {id: neither, that: "not quorate(any)", from: 14s, until: 20s}
  eventually:
    - {id: decided, that: "fenced(n2) and owner(vip) == n1", after: second, within: 20s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
