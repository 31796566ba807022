# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-commits-the-end-of-a-promotion-ban
summary: The leader has written the end of a ban on promotion to its own log alone when the others are lost. Its recovery commits that, and it promotes.
tags: [recovery]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 5s, for: 5010ms, attribute: {node: n2, name: promotion-ban/db}}
  - {at: 10s, power-off: [n2, n3]}
  - {at: 40s, id: recovery, recover: n1}

expect:
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: serves, that: "quorate(n1) and running(db)", after: recovery, within: 15s, hold: 5s}]
  sometimes: [{id: promotes, that: "primary(db) == n1", from: 40s}]
