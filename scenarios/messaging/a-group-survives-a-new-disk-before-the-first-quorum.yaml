# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-group-survives-a-new-disk-before-the-first-quorum
summary: A group has a primary while the cluster still waits for all nodes. One of its nodes gets a new disk, and forms no second first primary.
tags: [workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  quorum: {wait-for-all: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}

workload:
  - {id: members, kind: quorum-members, clients: 6, keys: 4, think: 300ms, until: 30s}

steps:
  - {at: 0s, for: 10s, power-off: n2}
  - {at: 9s, id: replaced, disk: {node: n1, how: replaced, takes: 12s}}

expect:
  always:
    - {id: the-peer-stays, that: "up(n3)", from: 5s}
  eventually:
    - {id: back, that: "members == all", after: replaced, within: 30s, hold: 5s}
  sometimes:
    - {id: away, that: "not up(n1)"}
