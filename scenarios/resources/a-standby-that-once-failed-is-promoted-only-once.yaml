# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-standby-that-once-failed-is-promoted-only-once
summary: A standby with on-fail demote dies and is restarted. When it takes over later, that old failure does not demote it.
tags: [resources]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, n3: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - id: db
      agent: "ocf:heartbeat:Stateful"
      monitor: 2s
      clone: {promotable: true}
      on-fail: {monitor: demote}

steps:
  - {at: 3s, move: {resource: db, to: n1}}
  - {at: 6s, fail-resource: {id: db, node: n2, how: die}}
  - {at: 40s, id: switch, move: {resource: db, to: n2}}
  - {when: "primary(db) == n2", from: 40s, id: took-over, heal: all}

expect:
  always:
    - {id: stays-primary, that: "not done(took-over) or primary(db) == n2"}
  eventually:
    - {id: takes-over, that: "primary(db) == n2", after: switch, within: 10s, hold: 5s}
  sometimes:
    - {id: standby-down, that: "active(db) == 2", from: 6s}
