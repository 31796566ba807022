# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: any-cluster-of-all-objects-survives-random-faults
summary: The seed draws a cluster from all that the resource manager knows, then a minute of faults, tickets and attributes.
tags: [chaos, drawn-cluster, clone, remote]
seeds: 1..50
limit: 20m

cluster: {drawn: {nodes: 1..5, all-objects: true}}

steps:
  - {at: 4s..9s, for: 10s..90s, grant: {ticket: site, node: any}}
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}
  - {at: 10s..50s, for: 1s..20s, attribute: {node: any, name: weak, value: "2"}}
  - {at: 10s..50s, for: 1s..20s, attribute: {node: any, name: "#health-disk", value: red}}
  - {at: 30s..50s, for: 10s, chaos: {mean-gap: 400ms, mix: [kill, fast-reboot, pause, move], then: nothing}}

expect:
  always:
    - {id: at-most-both-ends-of-a-migration, that: "active(g1) <= 2"}
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(any)"}
