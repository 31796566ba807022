# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-of-a-pair-gives-up-the-writes-of-its-lone-primary
summary: n1 writes alone, and is lost just as n2 returns. n2 promotes nothing until an operator gives those writes up.
tags: [two-node]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}

steps:
  - {at: 10s, power-off: n2}
  - {at: 30s, power-on: n2}
  - {when: quorate(n2), id: lost, power-off: n1}
  - {after: 30s, id: recover, recover: n2}

expect:
  never:
    - {id: unasked, that: "primary(db) == n2", from: lost, until: recover}
  eventually:
    - {id: serves, that: "primary(db) == n2", after: recover, within: 30s, hold: 3s}
  sometimes:
    - {id: alone, that: "fenced(n1) and quorate(n2)", until: recover}
