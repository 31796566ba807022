# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-with-quorum-disks-fails-over
summary: Of three quorum disks one is replaced, and then another fails. When a node dies, the two that work give the survivor the vote.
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
  - {at: 7s, fail-witness: {how: wipe, name: /dev/sdc}}
  - {at: 10s, fail-witness: {how: down, name: /dev/sda}}
  - {at: 12s..13s, id: lost, power-off: n1}

expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: voted, that: "members(n2) == n2 and quorate(n2)", after: lost, within: 1500ms}
    - {id: moved, that: "owner(vip) == n2", after: lost, within: 20s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
