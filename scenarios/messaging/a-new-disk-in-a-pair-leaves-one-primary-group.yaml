# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-disk-in-a-pair-leaves-one-primary-group
summary: One of two nodes gets a new disk. No process group gets a second primary with a number that was used before.
tags: [workload]
seeds: [1..11, 12..50]
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot, delay: {n2: 1ms}}

workload:
  - {id: members, kind: group-member, clients: 3, keys: 2, think: exp(1s), until: 60s}

steps:
  - {at: 16s, id: replaced, disk: {node: n1, how: replaced, takes: 2s}}

expect:
  always:
    - {id: the-peer-stays, that: "up(n2)", from: 5s}
  eventually:
    - {id: back, that: "member(n1)", after: replaced, within: 30s, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
