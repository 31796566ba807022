# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-waits-for-a-stop-behind-a-dependent
summary: The former primary stops only after a dependent, whose stop fails. The promotion waits through both, until the node is fenced.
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

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms, primary-until-stopped: true}

steps:
  - {at: 9s, fail-resource: {id: app, node: n1, action: stop, how: hang, count: 1}}
  - {at: 10s, id: fault, standby: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: moved, that: "promoted(db) == 1 and primary(db) != n1 and fenced(n1)", after: fault, within: 40s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
