# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-move-does-not-promote-an-instance-that-refuses-the-role
summary: An operator moves the primary to a node that is off and misses writes. That node starts its instance while no primary runs, and is promoted only when it has caught up.
tags: [clone, operator]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}

steps:
  - {at: 10s, power-off: n2}
  - {at: 25s, move: {resource: db, to: n2}}
  - {at: 28s, id: resting, for: 30s, standby: n1}
  - {at: 30s, power-on: n2}

expect:
  never: [{id: outdated, that: "primary(db) == n2", during: resting}]
  eventually: [{id: moved, that: "primary(db) == n2", after: resting, within: 45s, hold: 5s}]
  sometimes: [{id: no-primary, that: "active_on(n2, db) == 1 and promoted(db) == 0", during: resting}]
