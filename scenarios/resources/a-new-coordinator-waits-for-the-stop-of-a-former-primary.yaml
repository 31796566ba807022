# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-new-coordinator-waits-for-the-stop-of-a-former-primary
summary: The coordinator is lost while the former primary's group is demoted or stopped. The next one promotes no member before all have stopped.
tags: [promotion]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, group: [{id: log, agent: "ocf:heartbeat:db2"}, {id: data, agent: "ocf:heartbeat:db2"}], clone: {promotable: true}}
  constraints:
    - {location: promoted db on n2, score: 1000}

agents:
  - {agent: "ocf:heartbeat:db2", stop: 5s, demote: 100ms, primary-until-stopped: true}

steps:
  - {at: 10s, id: fault, standby: n2}
  - {at: 10s..16s, crash: {node: n1, down-for: 20s}}

expect:
  always:
    - {id: one-primary, that: "promoted(log) <= 1"}
    - {id: one-primary-of-data, that: "promoted(data) <= 1"}
  eventually:
    - {id: moved, that: "promoted(data) == 1 and primary(data) != n2", after: fault, within: 40s}
  sometimes:
    - {id: first-on-n2, that: "primary(data) == n2", until: fault}
