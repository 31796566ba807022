# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: only `ocf cluster recover` could bring quorum back, and a recovery needs protocol level 3.
# Remedy: as that command says, stop the other survivors and run one node without --max-protocol-level.
ocf: 1
name: at-level-2-no-recovery-brings-the-quorum-back
summary: At protocol level 2 one of three nodes is cut off until repaired, and another gets an empty disk. No command of that level brings quorum back.
tags: [converges, disk]
seeds: 1..50
limit: 7m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 1s, unplug: n1}
  - {at: 1s, disk: {node: n3, how: reinstalled}}

expect:
  always:
    - {id: stays-up, that: "up(n2)"}
  eventually:
    - {id: joins, that: "member(n3)", within: 10s}
  sometimes:
    - {id: has-quorum, that: "quorate(n2)"}
