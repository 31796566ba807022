# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-changes-through-every-quorum-rule
summary: A running pair goes from two-node through an arbiter, a disk and the tie-breaker back to two-node. Nothing stops, and it fails over afterwards.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 2, keys: 2, rate: 2/s, from: 5s, until: 60s}

steps:
  - {at: 10s, id: first, reconfigure: {quorum: {device: {host: arbiter}}}}
  - {at: 18s, reconfigure: {quorum: {disk: {device: /dev/quorum}}}}
  - {at: 26s, reconfigure: {quorum: {device: {host: arbiter, algorithm: lms}}}}
  - {at: 34s, reconfigure: {quorum: {auto-tie-breaker: true, last-man-standing: true, last-man-standing-window: 2s}}}
  - {at: 42s, reconfigure: {quorum: {two-node: true}}}
  - {at: 52s, id: loss, power-off: n1}

expect:
  always:
    - {id: keeps-quorum, that: "quorate(n2)", from: first}
    - {id: stays, that: "not powered(n1) or owner(vip) == n1", from: first}
  eventually:
    - {id: moves, that: "owner(vip) == n2", after: loss, within: 20s}
  sometimes:
    - {id: changed, that: "change(n2) == 5"}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
