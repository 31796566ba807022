# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-promotion-waits-until-the-former-primary-has-stopped
summary: The demotion only records the role. The primary's node goes on standby, is banned, and leaves. Each time the next promotion waits for the stop.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:db2", monitor: 2s, clone: {promotable: true, notify: true}}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms, primary-until-stopped: true}

steps:
  - {at: 10s, id: fault, for: 10s, standby: n1}
  - {at: 30s, id: banned, for: 10s, ban: {resource: db, node: primary(db)}}
  - {at: 50s, id: left, leave: primary(db)}

expect:
  always:
    - {id: one-primary, that: "promoted(db) <= 1"}
  eventually:
    - {id: moved, that: "promoted(db) == 1 and primary(db) != n1", after: fault, within: 9s}
    - {id: after-ban, that: "active(db) == 2 and promoted(db) == 1", after: banned, within: 9s}
    - {id: after-leave, that: "active(db) == 2 and promoted(db) == 1", after: left, within: 9s}
  sometimes:
    - {id: first-on-n1, that: "primary(db) == n1", until: fault}
