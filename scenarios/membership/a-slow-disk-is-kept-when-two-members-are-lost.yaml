# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-disk-is-kept-when-two-members-are-lost
summary: Two members are lost at once, and the member with a slow disk is the last to miss one of them. The others wait for that, since they need its vote.
tags: [gray, disk]
seeds: 1..50
limit: 1m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 1s, disk: {node: n1, how: slow, takes: 130ms..200ms}, for: 20s}
  - {at: 8s, link: {from: n3, to: n1, latency: 20ms}}
  - {at: 10s..11s, id: loss, power-off: [n3, n4]}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n2) and quorate(n5)", from: 3s}
  eventually:
    - {id: recovered, that: "fenced(n3) and fenced(n4) and member(n1)", after: loss, within: 10s}
  sometimes:
    - {id: three-go-on, that: "members == [n1, n2, n5]"}
