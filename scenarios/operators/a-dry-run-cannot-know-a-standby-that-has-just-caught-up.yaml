# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-cannot-know-a-standby-that-has-just-caught-up
summary: The primary's node goes on standby just after the copies have begun to stream. The dry run may still predict no promotion, which L9 must not take for a calm cluster.
tags: [operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", clone: {promotable: true}}

steps:
  - {when: "streaming(db) == 2", after: 0ms..100ms, id: standby, for: 20s, standby: n1}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "done(standby) and writable(db) == 1", after: standby, within: 60s}]
  sometimes: [{id: moves, that: "primary(db) == n2 or primary(db) == n3"}]
