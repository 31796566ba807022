# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-of-two-primaries-is-enough-for-a-promotion
summary: A database is promoted once one of two disks is. It keeps its role when one disk stops, and is demoted before the second one is.
tags: [operator]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: east, agent: "ocf:linbit:drbd", clone: {promotable: true}}
    - {id: west, agent: "ocf:linbit:drbd", clone: {promotable: true}}
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}
  constraints:
    - {order: promote east or promote west then promote db}

steps:
  - {at: 30s, id: one-left, config: {disable: east}}
  - {at: 40s, id: none-left, config: {disable: west}}
  - {at: 50s, id: one-back, config: {enable: east}}

expect:
  always:
    - {id: keeps-its-role, that: "promoted(db) == 1", from: one-left, until: none-left}
    - {id: in-order, that: "promoted(db) == 1 implies (promoted(east) == 1 or promoted(west) == 1)"}
    - {id: only-the-role-waits, that: "active(db) == 3", from: one-left}
  eventually:
    - {id: demoted, that: "promoted(db) == 0 and active(west) == 0", after: none-left, within: 9s}
    - {id: promoted-again, that: "promoted(db) == 1", after: one-back, within: 9s, hold: 5s}
  sometimes:
    - {id: one-is-enough, that: "promoted(db) == 1 and active(east) == 0", from: one-left}
