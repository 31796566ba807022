# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: not known yet. The dry run expects the preference of n2 to move the primary, which stays on n1.
ocf: 1
name: a-dry-run-expects-a-primary-to-return-to-its-preferred-node
summary: The dry run of 'unstandby' says that the primary will move to the node that it slightly prefers. The primary stays where it is.
tags: [true-dry-run]
seeds: 1..50
limit: 2m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: g3, agent: "ocf:heartbeat:Dummy", clone: {promotable: true}, prefer: {n2: 1}}

steps:
  - at: 0s
    clock-freeze: n1
    for: 1s
  - at: 0s
    standby: n2
    for: 10s

expect:
  always:
    - {id: runs-once, that: "promoted(g3) <= 1"}
  eventually:
    - {id: starts, that: "running(g3)", within: 100s}
  sometimes:
    - {id: reached, that: "active(g3) == 1"}
