# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-behind-a-slow-monitor-ends-with-its-view
summary: The promotion on n3 waits for a slow monitor, and n3 loses its quorum meanwhile. It is promoted only when it has quorum again.
tags: [clone]
seeds: 1..20

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", monitor: 1s, clone: {promotable: true}}

steps:
  - {at: 3s, move: {resource: db, to: n1}}
  - {at: 10s, for: 2s, fail-resource: {id: db, action: monitor, how: slow, takes: 10s, node: n3}}
  - {at: 12s, move: {resource: db, to: n3}}
  - {at: 14s, id: cut, for: 15s, partition: [[n1], [n2], [n3]]}

expect:
  never: [{id: alone, that: "promoted(db) > 0", during: cut}]
  eventually: [{id: moved, that: "primary(db) == n3", after: cut, within: 30s, hold: 5s}]
