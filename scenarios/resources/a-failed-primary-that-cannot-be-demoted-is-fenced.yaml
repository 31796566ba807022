# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-primary-that-cannot-be-demoted-is-fenced
summary: A primary fails its monitor, and then its demotion, whose policy is to fence. Another node is promoted only after the fencing.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: db
      agent: "ocf:heartbeat:Stateful"
      monitor: 2s
      clone: {promotable: true}
      on-fail: {demote: fence}

steps:
  - {at: 10s, fail-resource: {id: db, node: primary(db), action: demote}}
  - {at: 10s, id: failure, fail-resource: {id: db, node: primary(db), action: monitor, rc: 9, count: 1}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: replaced, that: "fenced(any) and promoted(db) == 1", after: failure, within: 30s, hold: 5s}
  sometimes:
    - {id: without-primary, that: "promoted(db) == 0", from: failure}
