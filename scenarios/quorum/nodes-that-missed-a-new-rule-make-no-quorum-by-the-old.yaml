# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-that-missed-a-new-rule-make-no-quorum-by-the-old
summary: Last-man-standing is added while two of five nodes are off. They return with a third node on a new disk, and get no quorum beside the last two.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 5, keys: 2, rate: 2/s, from: 5s, until: 130s}

steps:
  - {at: 10s, id: first, power-off: [n4, n5]}
  - {at: 15s, reconfigure: {quorum: {last-man-standing: true, last-man-standing-window: 2s}}}
  - {at: 25s, disk: {node: n3, how: replaced}}
  - {after: 5s, power-on: n3}
  - {at: 70s, power-off: n3}
  - {at: 80s, partition: [[n1, n2], [n3, n4, n5]]}
  - {at: 81s, id: back, power-on: all}
  - {at: 120s, id: healed, heal: all}

expect:
  always:
    - {id: goes-on, that: "quorate(n1) and running(vip)", from: first}
    - {id: stale, that: "not quorate(n4)", from: back, until: healed}
  eventually:
    - {id: whole, that: "members == all", after: healed, within: 30s}
  sometimes:
    - {id: met, that: "up(n3) and up(n4) and up(n5)", from: back, until: healed}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
