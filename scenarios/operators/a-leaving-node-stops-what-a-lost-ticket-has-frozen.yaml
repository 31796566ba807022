# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leaving-node-stops-what-a-lost-ticket-has-frozen
summary: A revoked ticket has frozen a service. When its node leaves, the service is stopped, and it starts nowhere else.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 10}}
  constraints:
    - {ticket: "app needs site", loss-policy: freeze}

steps:
  - {at: 5s, for: 10s, grant: {ticket: site}}
  - {at: 25s, id: stop, leave: n1}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  sometimes:
    - {id: frozen, that: "owner(app) == n1", from: 24s}
  eventually:
    - {id: left, that: "not up(n1) and active(app) == 0", after: stop, within: 10s, hold: 10s}
