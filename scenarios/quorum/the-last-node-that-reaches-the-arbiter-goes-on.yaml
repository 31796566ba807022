# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-node-that-reaches-the-arbiter-goes-on
summary: Under lms, two of three nodes lose the third one and the arbiter at once. The third gets the vote, and fences them.
tags: [failover]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  quorum:
    device: {host: arbiter, algorithm: lms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 3, keys: 2, rate: 2/s, from: 5s, until: 40s}

steps:
  - {at: 10s, fail-witness: {how: cut, from: [n1, n2]}}
  - {at: 10s..11s, id: split, partition: [[n1, n2], [n3]]}

expect:
  always:
    - {id: spared, that: "powered(n3)", from: split}
  eventually:
    - {id: moved, that: "owner(vip) == n3", after: split, within: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
