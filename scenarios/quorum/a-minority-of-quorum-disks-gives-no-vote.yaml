# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-minority-of-quorum-disks-gives-no-vote
summary: A pair splits while the node that would win a draw reaches only one of three quorum disks. The other node gets the vote.
tags: [failover]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: [/dev/sda, /dev/sdb, /dev/sdc]}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 2, keys: 2, rate: 2/s, from: 5s, until: 40s}

steps:
  - {at: 8s, fail-witness: {how: cut, name: /dev/sda, from: n1}}
  - {at: 8s, fail-witness: {how: hang, name: /dev/sdb, from: n1}}
  - {at: 10s..11s, id: split, partition: [[n1], [n2]]}

expect:
  always:
    - {id: spared, that: "powered(n2)", from: split}
  eventually:
    - {id: moved, that: "owner(vip) == n2", after: split, within: 30s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
