# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: three-copies-heal-after-faults-of-their-servers
summary: Servers refuse sessions, ignore reloads, and stop replaying or flushing, while machines and the primary fail. No operator acts, no write is lost, and all copies stream in the end.
tags: [clone, chaos]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

steps:
  - {at: 10s, id: swarm, for: 3m, chaos: {mean-gap: 20s, mix: [crash, partition]}}
  - {every: 10s..30s, during: swarm, fail-resource: {id: db, node: primary(db), how: die}}
  - {every: 20s..70s, during: swarm, for: 2s..40s, fail-database: {id: db, node: random, how: refuses-sessions}}
  - {every: 20s..70s, during: swarm, for: 2s..40s, fail-database: {id: db, node: random, how: ignores-reload}}
  - {every: 20s..70s, during: swarm, for: 2s..40s, fail-database: {id: db, node: random, how: replay-hangs}}
  - {every: 20s..70s, during: swarm, for: 2s..40s, fail-database: {id: db, node: random, how: replay-stalls}}
  - {every: 20s..70s, during: swarm, for: 2s..40s, fail-database: {id: db, node: random, how: cannot-flush}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: healed, that: "done(swarm) and writable(db) == 1 and streaming(db) == 2", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: repaired, that: "repairing(db) >= 1", from: swarm}
