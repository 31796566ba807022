# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-switchover-waits-for-no-stop
summary: A move of the promoted role stops no instance, so the promotion follows the demotion at once. An agent that only records its demotion then has two primaries.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 2s, clone: {promotable: true}}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms, primary-until-stopped: true}

steps:
  - {at: 10s, id: fault, move: {resource: db, to: n2}}

expect:
  always:
    - {id: all-run, that: "active(db) == 3", from: fault}
  eventually:
    - {id: moved, that: "promoted(db) == 2", after: fault, within: 2s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
