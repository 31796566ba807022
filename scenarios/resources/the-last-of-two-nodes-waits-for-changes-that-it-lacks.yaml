# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-last-of-two-nodes-waits-for-changes-that-it-lacks
summary: A node comes back, and the other one dies before it has told what it did alone. No database is promoted until both are there.
tags: [clone, two-node]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}

steps:
  - {at: 5s, power-off: n1}
  - {at: 15s, power-on: n1}
  - {when: "quorate(n1)", id: loss, power-off: n2}
  - {after: 30s, id: back, power-on: n2}

expect:
  always:
    - {id: outdated, that: "promoted(db) == 0 or done(back)", from: loss}
  eventually:
    - {id: promoted, that: "promoted(db) == 1 and stable", after: back, within: 30s, hold: 5s}
  sometimes:
    - {id: alone, that: "fenced(n2) and quorate(n1)"}
