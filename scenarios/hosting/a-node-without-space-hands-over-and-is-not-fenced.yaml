# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-space-hands-over-and-is-not-fenced
summary: The disk of n1 fills. All nodes learn of it early, and the service and the primary move once it is full. n1 stays a member, also through a restart, and gets the service back when there is space.
tags: [disk]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: db, agent: "ocf:heartbeat:Stateful", monitor: 3s, clone: {promotable: true}, prefer: {n1: 100}}

steps:
  - {at: 20s, id: low, disk: {node: n1, how: low-space}}
  - {at: 30s, id: full, disk: {node: n1, how: no-space}}
  - {at: 50s, restart: {node: n1, down-for: 1s}}
  - {at: 70s, id: space, disk: {node: n1, how: ok}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  eventually:
    - {id: stays, that: "owner(app) == n1 and primary(db) == n1", after: low, within: 1s, hold: 8s}
    - {id: moves, that: "running(app) and owner(app) != n1 and member(n1)", after: full, within: 10s, hold: 5s}
    - {id: demoted, that: "promoted(db) == 1 and primary(db) != n1", after: full, within: 10s}
    - {id: back, that: "owner(app) == n1", after: space, within: 10s, hold: 5s}
  sometimes:
    - {id: between-primaries, that: "promoted(db) == 0", from: full}
