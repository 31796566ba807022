# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: migrating-groups-and-clones-survive-random-faults
summary: A group and the instances of a clone keep moving alive while migrations fail and nodes restart. None runs too often, and all run in the end.
tags: [chaos]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - id: stack
      meta: {allow-migrate: true, failure-timeout: 10s}
      group: [{id: db, agent: "ocf:heartbeat:Dummy"}, {id: app, agent: "ocf:heartbeat:Dummy"}, {id: vip, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: false}}]
    - {id: worker, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true, failure-timeout: 10s}, clone: {clone-max: 2}, prefer: {n1: 100, n2: 100}}

steps:
  - {at: 10s, for: 40s, fail-resource: {id: worker, action: migrate_to, how: slow, takes: 100ms..2s}}
  - {at: 10s..50s, fail-resource: {id: worker, action: migrate_from, count: 1}}
  - {at: 10s..50s, fail-resource: {id: db, action: migrate_from, count: 1}}
  - {at: 10s..50s, fail-resource: {id: app, action: migrate_to, count: 1}}
  - {at: 10s, for: 40s, chaos: {mean-gap: 1s, mix: [move, standby]}}
  - {at: 12s, every: 3s, times: 13, chance: 60%, kill: {node: random, down-for: 50ms..600ms}}
  - {at: 10s, id: swarm, for: 40s, chaos: {mean-gap: 6s, mix: [kill, fast-reboot, slow-link]}}

expect:
  always:
    - {id: not-too-often, that: "active(db) <= 1 and active(app) <= 1 and active(worker) <= 2"}
  eventually:
    - {id: all-go-on, that: "done(swarm) and stable and running(stack) and active(worker) == 2", after: swarm, within: 5m, hold: 3s}
  sometimes:
    - {id: half-way, that: "active(db) == 1 and active(app) == 1 and owner(db) != owner(app)"}
