# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nothing-starts-after-a-frozen-primary-that-has-failed
summary: A primary dies while the loss of its ticket has frozen it. A service that follows it is enabled, and waits for it.
seeds: 1..50
cluster:
  nodes: [n1, n2]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 1s, clone: {promotable: true}, prefer: {n2: -INFINITY}}
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {target-role: Stopped}}
  constraints:
    - {ticket: promoted db needs site, loss-policy: freeze}
    - {order: promote db then start app, symmetrical: false}
steps:
  - {at: 0s, grant: {ticket: site}}
  - {at: 10s, revoke: {ticket: site}}
  - {at: 12s, fail-resource: {id: db, node: n1, how: die}}
  - {at: 15s, config: {enable: app}}
  - {at: 20s, id: back, grant: {ticket: site}}
expect:
  eventually:
    - {id: both-run, that: "promoted(db) == 1 and running(app)", after: back, within: 30s, hold: 5s}
  sometimes:
    - {id: has-failed, that: "failcount(db) == 1"}
  always:
    - {id: app-waits, that: "promoted(db) == 1 or not running(app)"}
