# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-late-removal-of-an-old-score-demotes-the-primary
summary: After an outage an instance is promoted by its score from before. Slow disks commit the removal of that score only later, and the healthy primary is demoted.
tags: [no-needless-demotion, promotion, disk]
seeds: 1..50
limit: 6m
outcome: fail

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
  sometimes:
    - {id: promoted-again, that: "promoted(db) == 1", from: slow}
