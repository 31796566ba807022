# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: an attempt to become the primary is given up after 15 s, however well it proceeds. With slow disks its commits
# take longer than that, so each attempt ends and the next one begins from the start.
# Remedy: make the disks of the nodes faster. The election then succeeds by itself.
ocf: 1
name: slow-disks-prevent-the-election-of-a-primary
summary: All disks take seconds for a sync, and the primary of PostgreSQL loses power. No standby is ever promoted.
tags: [served-during-faults, failover, gray-failure]
seeds: 1..50
limit: 15m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: fence_apc_snmp}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 30s, disk: {node: all, how: slow, takes: 2s..3s}}
  - {at: 31s, id: loss, power-off: primary(db)}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  recovers:
    - {id: served, that: "served(db)", after: loss, within: 10m}
  sometimes:
    - {id: serves, that: "served(db)", until: loss}
