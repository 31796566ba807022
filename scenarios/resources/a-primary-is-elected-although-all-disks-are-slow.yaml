# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-is-elected-although-all-disks-are-slow
summary: All disks take seconds for a sync, and the primary of PostgreSQL loses power. The election outlasts any fixed limit, and succeeds.
tags: [served-during-faults, failover, gray-failure]
seeds: 1..50
limit: 15m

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
    - {id: served, that: "served(db)", after: loss, within: 3m}
  sometimes:
    - {id: serves, that: "served(db)", until: loss}
