# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-standby-that-was-cut-off-is-not-promoted-by-its-old-score
summary: The synchronous standby n2 is cut off and cannot be fenced, and n1 commits without it. n1 dies as n2 returns with a good score, so the database waits for n1.
tags: [clone]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}
  constraints: [{location: db on n3, score: -INFINITY}]

steps:
  - {at: 5s, for: 5s, move: {resource: db, to: n1}}
  - {at: 19s, for: 16s, fail-device: {device: pdu, how: error}}
  - {at: 20s, for: 10s, partition: [[n1, n3], [n2]]}
  - {at: 29s, id: lost, power-off: n1}
  - {at: 90s, id: back, power-on: n1}

expect:
  never: [{id: outdated, that: "primary(db) == n2", from: lost}]
  eventually: [{id: recovered, that: "primary(db) == n1", after: back, within: 30s, hold: 5s}]
  sometimes: [{id: no-primary, that: "quorate(n2) and promoted(db) == 0", from: lost}]
