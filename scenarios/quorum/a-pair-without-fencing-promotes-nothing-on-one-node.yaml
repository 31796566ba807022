# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A promotion needs a committed score, and n1 cannot tell this run from a split in which n2 runs.
# If a half committed here, both would commit there, and fork the log (S6). Nor does n1 know whether n2 has gone on as
# the primary, and has marked the copy on n1 as outdated (S14).
# Remedy: start n2, or run `ocf fence confirm n2`.
ocf: 1
name: a-pair-without-fencing-promotes-nothing-on-one-node
summary: After an outage one node of a pair without fencing returns alone. It cannot tell a dead peer from a split, so it commits no promotion score, and promotes nothing.
tags: [two-node, promotion]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true, wait-for-all: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}

steps:
  - {at: 2s, edit: "property set fencing-enabled=false"}
  - {at: 5s, power-off: all}
  - {at: 10s, id: return, power-on: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
    - {id: waits, that: "promoted(db) == 0", from: return}
  eventually:
    - {id: starts, that: "promoted(db) == 1", within: 10s}
  sometimes:
    - {id: runs-alone, that: "quorate(n1) and active(db) == 1", from: return}
