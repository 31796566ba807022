# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: each-action-has-its-own-on-fail
summary: A start, a promotion and a demotion fail once. With on-fail stop each resource stays down.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", on-fail: {start: stop}}
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, on-fail: {promote: stop}}
    - {id: cache, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, on-fail: {demote: stop}}
steps:
  - {at: 0s, fail-resource: {id: app, node: all, action: start, how: fail, count: 1}}
  - {at: 0s, fail-resource: {id: db, node: all, action: promote, how: fail, count: 1}}
  - {at: 0s, fail-resource: {id: cache, node: all, action: demote, how: fail, count: 1}}
  - {at: 5s, ban: {resource: cache, node: primary(cache)}}
  - {at: 18s, heal: all}
expect:
  always:
    - {id: start, that: "active(app) == 0", from: 15s}
    - {id: promotion, that: "active(db) == 0", from: 15s}
    - {id: demotion, that: "active(cache) == 0", from: 15s}
  sometimes:
    - {id: has-run, that: "promoted(cache) == 1"}
  eventually:
    - {id: all-fail, that: "failcount(app) == 1 and failcount(db) == 1 and failcount(cache) == 1", within: 30s}
