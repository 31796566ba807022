# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-database-loses-no-write-under-random-faults
summary: A synchronous and an asynchronous database keep their acknowledged writes while nodes lose their storage and return with old data.
tags: [chaos, clone]
seeds: 1..50
limit: 20m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi}]
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", params: {rep_mode: sync}, monitor: 2s, clone: {promotable: true}}
    - {id: log, agent: "ocf:heartbeat:pgsql", params: {rep_mode: async}, monitor: 3s, clone: {promotable: true}}

steps:
  - {at: 6s, id: swarm, for: 50s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  sometimes: [{id: failover, that: "promoted(db) == 0", during: swarm}]
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: over, that: "done(swarm)", after: swarm, within: 2m}]
