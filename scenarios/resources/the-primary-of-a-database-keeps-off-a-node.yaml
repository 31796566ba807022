# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-primary-of-a-database-keeps-off-a-node
summary: Locations with a role draw the primary to n3 and keep it off n1. When n3 fails n2 is promoted, and n1 still runs its replica.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", monitor: 5s, clone: {promotable: true}}
  constraints:
    - {location: promoted db on n1, score: -INFINITY}
    - {location: promoted db on n3, score: INFINITY}

steps:
  - {at: 30s, id: before, heal: all}
  - {at: 35s, id: die, power-off: n3}

expect:
  never:
    - {id: kept-off, that: "primary(db) == n1"}
  eventually:
    - {id: drawn, that: "primary(db) == n3", after: before, within: 1s}
    - {id: fails-over, that: "primary(db) == n2 and active(db) == 2", after: die, within: 15s, hold: 5s}
  sometimes:
    - {id: without-primary, that: "promoted(db) == 0", from: die}
