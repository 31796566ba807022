# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-that-only-records-its-demotion-is-reported-as-demoted
summary: A node loses its quorum, and demotes a database whose agent only records that. The status can only repeat what the agent says.
tags: [operator, quorum]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: demote}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 3s, clone: {promotable: true, notify: false}, prefer: {n1: 100}}

agents:
  - {agent: "ocf:heartbeat:db2", demote: 50ms, primary-until-stopped: true}

steps:
  - {at: 20s, id: loss, power-off: [n2, n3]}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: loses-quorum, that: "not quorate(any)", after: loss, within: 10s}
  sometimes:
    - {id: serves-on, that: "promoted(db) == 1", from: 25s}
