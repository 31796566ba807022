# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Before the end of an upgrade, a report does not say that a failed instance was promoted. The restarted node remembers
# an earlier failure of its replica, which says nothing about the probe that is under way.
ocf: 1
name: a-failed-instance-outlasts-its-user-while-another-is-probed
summary: The monitor of the primary fails while a restarted node still probes its replica. The address stops before the primary.
tags: [clone]
seeds: 1..50
limit: 60s
protocol-levels: {from: 4, to: 5}

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch", delay: {n1: 5s}}]
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 1s, clone: {promotable: true}, prefer: {n3: 100}}
    - {id: vip, agent: "ocf:heartbeat:IPaddr2"}
  constraints:
    - {colocation: vip with promoted db}
    - {order: promote db then start vip}

steps:
  - {at: 2s, fail-resource: {id: db, node: n1, action: monitor, count: 1, rc: 1}}
  - {at: 4500ms, for: 4s, fail-resource: {id: db, node: n1, how: slow, action: monitor, takes: 5s}}
  - {at: 5s, kill: {node: n1, down-for: 200ms}}
  - {at: 7s, id: failed, fail-resource: {id: db, node: n3, action: monitor, count: 1, rc: 1}}

expect:
  sometimes: [{id: address-down, that: "active(vip) == 0", from: failed}]
  always: [{id: one-primary, that: "promoted(db) <= 1"}]
  eventually: [{id: back, that: running(vip), after: failed, within: 30s, hold: 10s}]
