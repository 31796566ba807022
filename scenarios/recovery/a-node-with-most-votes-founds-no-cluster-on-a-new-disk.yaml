# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-most-votes-founds-no-cluster-on-a-new-disk
summary: A node with most votes gets an empty disk, and the watchdog resets its peer. It founds no cluster alone, and the database has a primary once all nodes are there.
tags: [zones, disk]
seeds: 1..50
limit: 6m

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
  - {at: 90s, id: back, power-on: all}
  - {at: 90s, restart: n3}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: starts, that: "promoted(db) == 1", after: back, within: 90s}
  never:
    - {id: founded-alone, that: "quorate(n1) and members(n1) == [n1]", from: loss}
  sometimes:
    - {id: alone, that: "members(n1) == [n1]", from: loss}
