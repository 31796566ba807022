# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leaving-node-drops-a-promotion-behind-a-slow-monitor
summary: The primary leaves, and its peer must leave with it. A promotion that has waited there behind a slow monitor is dropped, so clients see no primary that is demoted at once.
tags: [promotion, leave]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", monitor: 1s, clone: {promotable: true}}

steps:
  # The slow start makes n1 the primary.
  - {at: 0s, fail-resource: {id: db, node: n2, action: start, how: slow, takes: 2s, count: 1}}
  - {at: 6.5s, fail-resource: {id: db, node: n2, action: monitor, how: slow, takes: 5s}, for: 3s}
  - {at: 8s, id: leave, restart: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "promoted(db) == 1", within: 10s}
  sometimes:
    - {id: without-primary, that: "promoted(db) == 0 and active_on(n2, db) == 1", from: leave}
