# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-that-is-restarted-keeps-its-primary
summary: The standbys run again while the primary is still stopping. Neither takes the role, as the dry run has said.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:ocf:postgresql"}

agents:
  - {agent: "ocf:ocf:postgresql", start: "uniform(100ms, 400ms)", stop: "uniform(100ms, 2s)"}

steps:
  - {at: 10s, switchover: {resource: db, to: n2}}
  - {at: 25s, id: work, config: {restart: db}}

expect:
  always: [{id: stays, that: "promoted(db) == 0 or primary(db) == n2", from: work}]
  eventually: [{id: back, that: "done(work) and promoted(db) == 1", after: work, within: 30s, hold: 5s}]
  sometimes: [{id: demoted, that: "promoted(db) == 0", from: work}]
