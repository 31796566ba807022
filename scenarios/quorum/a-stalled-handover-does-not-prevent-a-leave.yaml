# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stalled-handover-does-not-prevent-a-leave
summary: The tie-breaker leaves as the disk of its peer stalls. It waits for the handover, and goes without it after 20 s.
tags: [operator, disk]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    auto-tie-breaker: true
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}

steps:
  - {at: 10s, id: reboot, restart: {node: n1, down-for: 20s}}
  - {at: 10500ms, for: 30s, disk: {node: n2, how: stall}}

expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: left, that: "not up(n1)", after: reboot, within: 25s}
  sometimes:
    - {id: waits, that: "up(n1)", from: 13s, until: 14s}
