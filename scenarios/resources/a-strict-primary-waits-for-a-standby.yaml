# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-strict-primary-waits-for-a-standby
summary: With strict replication the survivor of a pair is promoted, but acknowledges no write until its peer is back and has caught up.
tags: [clone]
seeds: 1..50
limit: 90s

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 200ms..1s}
  resources:
    - {id: db, agent: "ocf:ocf:postgresql", params: {replication: strict}}

steps:
  - {at: 15s, id: lost, power-off: n1}
  - {at: 40s, id: back, power-on: n1}

expect:
  always:
    - {id: never-alone, that: "writable(db) == 0 or active(db) == 2"}
  eventually:
    - {id: goes-on, that: "writable(db) == 1", after: back, within: 30s, hold: 3s}
  sometimes:
    - {id: promoted-alone, that: "promoted(db) == 1 and not up(n1)", from: lost}
