# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-instance-is-not-promoted-by-a-score-that-it-has-replaced
summary: After an outage slow disks commit the removal of an old promotion score late. The instance is not promoted by that score, so no healthy primary is demoted.
tags: [promotion, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", monitor: 2s, clone: {promotable: true}}

agents:
  - {agent: "ocf:heartbeat:Stateful", start: 2s}

steps:
  - {at: 3s, partition: [[n1], [n2], [n3]], for: 5s}
  - {at: 7s, id: slow, disk: {node: [n2, n3], how: slow, takes: 2s}, for: 30s}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "active(db) == 3", within: 10s}
    - {id: has-a-primary, that: "promoted(db) == 1", after: slow, within: 60s, hold: 10s}
  sometimes:
    - {id: promoted-again, that: "promoted(db) == 1", from: slow}
