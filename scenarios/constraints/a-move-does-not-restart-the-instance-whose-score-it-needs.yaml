# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A move of the lock service restarts the database, whose instances then have no promotion score. If the move rested on
# such a score, the next plan would take it back, and the database would restart for ever.
ocf: 1
name: a-move-does-not-restart-the-instance-whose-score-it-needs
summary: A database starts after a lock service, and its client needs both on one node. The preferred node returns from standby.
tags: [placement]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:test:db", monitor: 2s, clone: {promotable: true}, prefer: {n2: 50, n3: -INFINITY}}
    - {id: client, agent: "ocf:test:client", monitor: 2s, prefer: {n2: -INFINITY}}
    - {id: locks, agent: "ocf:test:locks", monitor: 2s}
  constraints:
    - {colocation: client with locks}
    - {colocation: client with promoted db}
    - {order: locks then db}
    - {order: locks then client}
    - {order: promote db then client}

agents:
  - {agent: "ocf:test:db", start: 100ms..2s, stop: 100ms..1s, attributes: [{name: master-db, started: "10"}]}
  - {agent: "ocf:test:client", start: 100ms..2s, stop: 100ms..1s}
  - {agent: "ocf:test:locks", start: 100ms..2s, stop: 100ms..1s}

steps:
  - {at: 20s, standby: n2}
  - {at: 22s..35s, id: back, unstandby: n2}

expect:
  eventually:
    - {id: rests, that: "stable and promoted(db) == 1", after: back, within: 1m, hold: 30s}
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  sometimes:
    - {id: returns, that: "active(db) == 2", from: back}
