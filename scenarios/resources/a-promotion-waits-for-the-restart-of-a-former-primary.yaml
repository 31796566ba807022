# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-waits-for-the-restart-of-a-former-primary
summary: The primary restarts because what it needs has failed on its node, and the role is moved meanwhile. Later the next primary fails. Each promotion waits for the stop.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 2s, clone: {promotable: true, interleave: true}}
    - {id: base, agent: "ocf:heartbeat:Dummy", monitor: 50ms, clone: {interleave: true}}
  constraints:
    - {order: base then db}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 500ms, primary-until-stopped: true}

steps:
  - {at: 10s, id: fault, fail-resource: {id: base, node: n1, how: die}}
  - {at: 10100ms, move: {resource: db, to: n2}}
  - {at: 40s, id: failed, fail-resource: {id: db, node: n2, action: monitor, count: 1}}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: moved, that: "active(db) == 3 and primary(db) == n2", after: fault, within: 20s}
    - {id: recovered, that: "active(db) == 3 and promoted(db) == 1", after: failed, within: 20s, hold: 10s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
