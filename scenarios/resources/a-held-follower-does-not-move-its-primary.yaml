# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-held-follower-does-not-move-its-primary
summary: app runs beside a replica of db. While a lost node is being fenced app is held in its place, and that does not draw the promoted role there.
tags: [resources]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true}, avoid: {n4: 1}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 2}, meta: {resource-stickiness: 0}}
  constraints:
    - {colocation: app with db}

steps:
  - {at: 3s, for: 3s, standby: [n2, n3]}
  - {at: 12s, id: loss, power-off: n3}

expect:
  always:
    - {id: stays, that: "primary(db) == n1", from: loss}
  eventually:
    - {id: fenced, that: "fenced(n3) and running(app)", after: loss, within: 20s, hold: 5s}
  sometimes:
    - {id: apart, that: "owner(app) == n2", from: loss}
