# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-avoids-the-node-of-a-blocked-rival
summary: A backup has failed and is left as it is. The database must not share a node with it, and fails over to a node that it likes less.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 200, n2: 100}}
    - {id: backup, agent: "ocf:heartbeat:Dummy", monitor: 1s, on-fail: {monitor: block}, clone: {clone-max: 1}, prefer: {n2: 10}}
  constraints:
    - {colocation: "backup with db", score: "-INFINITY"}

steps:
  - {at: 5s, fail-resource: {id: backup, action: monitor, count: 1}}
  - {at: 10s, id: loss, power-off: n1}

expect:
  never:
    - {id: together, that: "active_on(n2, db) == 1"}
  eventually:
    - {id: recovered, that: "owner(db) == n3", after: loss, within: 10s, hold: 5s}
  sometimes:
    - {id: before, that: "owner(db) == n1 and active_on(n2, backup) == 1"}
