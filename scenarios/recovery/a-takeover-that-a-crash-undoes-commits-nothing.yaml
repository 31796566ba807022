# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-takeover-that-a-crash-undoes-commits-nothing
summary: After a blackout one node of a pair takes over, and crashes before its disk has the first entry. The log goes on at the former positions, and what it commits there promotes the database.
tags: [recovery, two-node, promotion]
seeds: [1..10, 11..50]
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 3s}}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: async}, monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 20s, power-off: all}
  - {at: 21s, power-on: n2}
  - {at: 40s, fence-confirm: {node: n1, without-quorum: true}}
  - {when: "at_commit(n2)", from: 40s, crash: {node: n2, down-for: 1s}}
  - {at: 60s, id: back, power-on: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: promoted-again, that: "promoted(db) == 1", after: back, within: 60s}
  sometimes:
    - {id: undone, that: "up(n2) and down(n1) and not quorate(n2)"}
