# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: remote-nodes-survive-random-faults
summary: Three members and two remote nodes run a group, a clone with roles and a unique clone through random faults.
tags: [remote, chaos]
seeds: 1..50
limit: 20m

cluster:
  nodes: {n1: {}, east: {remote: true}, n2: {}, n3: {}, west: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {east: 100, west: 50}}
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true, clone-max: 3}, prefer: {east: 9, west: 9}}
    - {id: ip, agent: "ocf:heartbeat:Dummy", clone: {globally-unique: true, clone-max: 3}}

steps:
  - {at: 10s, id: swarm, for: 60s, chaos: {mean-gap: 4s, then: heal-core}}

expect:
  always:
    - {id: once, that: "active(web) <= 1 and promoted(db) <= 1"}
  eventually:
    - {id: over, that: done(swarm), after: swarm, within: 2m, hold: 10s}
  sometimes:
    - {id: fenced, that: fenced(east)}
