# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promoted-group-recovers-a-member-that-died-unwatched
summary: The first member of a promoted group dies while no daemon runs. The second is demoted, and both are promoted again.
seeds: 1..50

cluster:
  nodes: [n1]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: service
      group:
        - {id: volume, agent: "ocf:heartbeat:Dummy", monitor: 5s}
        - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 5s}
      clone: {promotable: true}

steps:
  - {at: 5s, kill: {node: n1, down-for: 2s}}
  - {at: 6s, id: death, fail-resource: {id: volume, how: die, node: n1}}

expect:
  sometimes: [{id: demoted, that: done(death) and promoted(db) == 0}]
  eventually:
    - {id: whole, that: done(death) and promoted(volume) == 1 and promoted(db) == 1, after: death, within: 30s, hold: 5s}
  never: [{id: fenced, that: fenced(n1)}]
