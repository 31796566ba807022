# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: groups-and-clones-move-alive
summary: A group and the instances of a clone leave nodes in standby while they serve. On the way back the group waits for the storage of its target.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: storage, agent: "ocf:heartbeat:Dummy", clone: {}}
    - {id: pair, meta: {allow-migrate: true}, prefer: {n1: 100}, group: [{id: db, agent: "ocf:heartbeat:Dummy"}, {id: app, agent: "ocf:heartbeat:Dummy"}]}
    - {id: worker, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, clone: {clone-max: 2}, prefer: {n1: 100, n2: 100}}
  constraints:
    - {order: "storage then pair"}

steps:
  - {at: 30s, id: empty, standby: [n1, n2]}
  - {at: 45s, fail-resource: {id: storage, action: start, how: slow, takes: 3s}}
  - {at: 50s, id: back, unstandby: [n1, n2]}

expect:
  always:
    - {id: all-serve, that: "active(db) == 1 and active(app) == 1 and active(worker) == 2", from: empty}
    - {id: storage-first, that: "active_on(n1, db) <= active_on(n1, storage)", from: empty}
  eventually:
    - {id: moved, that: "active_on(n1) == 0 and active_on(n2) == 0", after: empty, within: 15s}
    - {id: failback, that: "active_on(n1) == 4 and active_on(n2) == 2", after: back, within: 15s, hold: 5s}
  sometimes:
    - {id: half-way, that: "owner(db) != owner(app)", from: empty}
