# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: after-a-node-founds-anew-no-primary-is-promoted
summary: A node with most votes gets an empty disk and founds a cluster alone. After its peer has joined, the replicated state never becomes current, and the database has no primary.
tags: [converges, zones, disk]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: {n1: {votes: 3, zone: east}, n2: {zone: north}, n3: {zone: west}}
  properties: {fencing-timeout: 20s}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}}

steps:
  - {at: 1s, leave: n3}
  - {at: 3s, id: loss, disk: {node: n1, how: replaced, takes: 5s}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "promoted(db) == 1", within: 10s}
  sometimes:
    - {id: founded-alone, that: "quorate(n1) and down(n2)", from: loss}
