# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-loss-of-a-quarter-may-be-seen-too-late
summary: Two links of n1 become lossy at once. The worse one may break before the other counts as bad, and n3 is fenced in the place of n1, as the exemption lossy-link allows.
tags: [gray]
seeds: 1..50

cluster:
  nodes: {count: 5}
  timing: {token: 300ms}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 5s, link: {from: n1, to: n5, loss: 25%}, for: 15s}
  - {at: 5s, id: loss, link: {from: n3, to: n1, loss: 55%}, for: 15s}

expect:
  never:
    - {id: bystander, that: "fenced(n2) or fenced(n4)"}
  eventually:
    - {id: goes-on, that: "quorate(n2) and quorate(n4)", after: loss, within: 20s}
  sometimes:
    - {id: the-worse-end, that: "fenced(n1)"}
