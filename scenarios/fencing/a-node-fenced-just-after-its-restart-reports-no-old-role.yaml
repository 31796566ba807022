# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-fenced-just-after-its-restart-reports-no-old-role
summary: The primary's daemon restarts and finds its storage, which fencing takes a moment later. The new primary stays promoted.
tags: [fencing]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: "sim:storage", off-takes: 1900ms..2s}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}

steps:
  - {at: 5s, id: crash, kill: {node: n1, down-for: 2s}}

expect:
  always:
    - {id: quorum, that: "quorate(n2)", from: crash}
  eventually:
    - {id: whole, that: "done(crash) and active(db) == 3 and promoted(db) == 1", after: crash, within: 2m, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
