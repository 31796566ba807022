# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: resources-change-among-random-faults
summary: Parameters change and resources are deleted while nodes crash, agents fail and resources migrate.
tags: [configuration, chaos]
seeds: 1..100
limit: 20m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - id: site
      group:
        - {id: fs, agent: "ocf:heartbeat:Dummy"}
        - {id: web, agent: "ocf:heartbeat:Dummy"}
    - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}}
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}}

agents: [{agent: "ocf:heartbeat:Dummy", start: 10ms..1s, stop: 10ms..1s}]

steps:
  - at: 4s
    id: swarm
    for: 40s
    chaos: {mean-gap: 1s, mix: [set-parameter, reconfigure, edit, kill, partition, standby, move, agent-fail]}

expect:
  eventually: [{id: over, that: done(swarm), after: swarm, within: 2m, hold: 5s}]
  sometimes: [{id: outdated, that: outdated(vm) > 0}]
  always: [{id: one-primary, that: promoted(db) <= 1}]
