# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-added-node-is-not-promoted-before-it-has-streamed
summary: A removed node loses its data status, and is added again with its old data while no primary runs.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}

steps:
  - {at: 10s, leave: n3}
  - {at: 25s, id: work, for: 25s, standby: [n1, n2]}
  - {at: 28s, for: 5s, remove-node: n3}

expect:
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: back, that: "done(work) and promoted(db) == 1", after: work, within: 60s, hold: 5s}]
  sometimes: [{id: alone, that: "members == all and active(db) == 1 and promoted(db) == 0", from: work}]
