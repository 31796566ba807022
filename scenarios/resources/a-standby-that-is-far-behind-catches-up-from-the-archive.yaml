# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-standby-that-is-far-behind-catches-up-from-the-archive
summary: A standby misses more WAL than the slots keep, and a failover. It fetches that WAL, and counts in the next election.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {pgbackrest: main}}

steps:
  - {at: 10s, switchover: {resource: db, to: n1}}
  - {at: 15s, id: away, for: 80s, standby: n3}
  - {at: 60s, switchover: {resource: db, to: n2}}
  - {at: 95s..99s, id: loss, for: 10s, power-off: n2}

expect:
  always: [{id: one-writer, that: "writable(db) <= 1"}]
  eventually: [{id: serves, that: "done(loss) and writable(db) == 1 and streaming(db) == 2", after: loss, within: 60s, hold: 5s}]
  sometimes: [{id: fetches, that: "repairing(db) == 1", from: loss}]
