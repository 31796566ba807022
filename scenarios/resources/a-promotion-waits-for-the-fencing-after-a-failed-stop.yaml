# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-waits-for-the-fencing-after-a-failed-stop
summary: The former primary's stop times out. It serves until its node is fenced, and only then is another instance promoted.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 2s, clone: {promotable: true}}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms, primary-until-stopped: true}

steps:
  - {at: 9s, fail-resource: {id: db, node: n1, action: stop, how: hang, count: 1}}
  - {at: 10s, id: fault, standby: n1}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: moved, that: "promoted(db) == 1 and primary(db) != n1 and fenced(n1)", after: fault, within: 40s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
