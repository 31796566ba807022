# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reader-that-needs-a-replica-decides-the-promotion
summary: A reader must run beside a replica, and may use only one node. The other node gets the primary.
tags: [placement]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:test:db", monitor: 2s, clone: {promotable: true}}
    - {id: reader, agent: "ocf:test:reader", monitor: 2s, avoid: {n2: INFINITY}}
  constraints:
    - {colocation: reader with unpromoted db}

agents:
  - {agent: "ocf:test:db", start: 100ms..2s, attributes: [{name: master-db, started: "10"}]}

steps: []

expect:
  eventually:
    - {id: runs, that: "stable and running(reader) and promoted(db) == 1", within: 1m, hold: 30s}
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  sometimes:
    - {id: has-replica, that: "active(db) == 2"}
