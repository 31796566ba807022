# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Level 3 leaves no evidence of a cluster outside the data directory, so the three found one. S4 counts founded-anew.
ocf: 1
name: a-majority-on-new-disks-founds-a-cluster-at-its-own-level
summary: Three of five disks are replaced behind a split, while one node is not upgraded yet. The founders cannot know of it, and it joins once it is upgraded and wiped, as the status advises.
tags: [upgrade, disk]
seeds: [1..50, 8802611]
limit: 6m
protocol-levels: {from: 3, to: 4}

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 0s, upgrade: [n1, n2, n3, n4]}
  - {at: 1s, partition: [[n1, n2, n3], [n4, n5]], for: 2s}
  - {at: 1s, disk: {node: [n1, n2, n3], how: replaced}}
  - {at: 20s, upgrade: n5}
  - {at: 21s, id: upgraded, disk: {node: n5, how: replaced}}

expect:
  always:
    - {id: level-stays, that: "level(n1) == 4", from: 10s}
  eventually:
    - {id: joins, that: "members == all", after: upgraded, within: 20s}
  sometimes:
    - {id: kept-out, that: "quorate(n4) and up(n5) and not quorate(n5)", from: 5s, until: upgraded}
