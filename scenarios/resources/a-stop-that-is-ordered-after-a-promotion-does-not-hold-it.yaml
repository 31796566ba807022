# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stop-that-is-ordered-after-a-promotion-does-not-hold-it
summary: Constraints put the former primary's stop behind the next promotion. The promotion does not wait for that stop, and both happen.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 2s, clone: {promotable: true}}
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
  constraints:
    - {order: db then app}
    - {order: promote db then stop app, kind: Optional, symmetrical: false}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms}

steps:
  - {at: 10s, id: fault, standby: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: moved, that: "promoted(db) == 1 and primary(db) != n1 and active(db) == 2 and owner(app) != n1", after: fault, within: 15s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
