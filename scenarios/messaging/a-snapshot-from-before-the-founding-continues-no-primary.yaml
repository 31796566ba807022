# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The remote node gives n1 the newest protocol level before the founding.
ocf: 1
name: a-snapshot-from-before-the-founding-continues-no-primary
summary: A disk goes back to when its node waited alone for the founding. Its peer notices, so no group repeats the number of a primary.
tags: [workload]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}

workload:
  - {id: members, kind: quorum-members, clients: 48, keys: 24, until: 22s}

steps:
  - {at: 0s, crash: {node: n2, down-for: 9s, boots-in: 1s}}
  - {at: 4s, disk: {node: n1, how: snapshot}}
  - {at: 6s, kill: {node: n1, down-for: 100ms}}
  - {at: 12s, leave: n1}
  - {at: 17s, id: rolled-back, disk: {node: n1, how: rolled-back, takes: 1s}}

expect:
  always:
    - {id: the-peer-stays, that: "up(n2)", from: 12s, until: rolled-back}
  eventually:
    - {id: back, that: "quorate(n1)", after: rolled-back, within: 30s, hold: 10s}
  sometimes:
    - {id: away, that: "not up(n1)"}
