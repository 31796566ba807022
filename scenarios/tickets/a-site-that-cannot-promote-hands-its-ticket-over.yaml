# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-that-cannot-promote-hands-its-ticket-over
summary: The database runs, and each promotion fails. The other site takes over.
tags: [tickets]
seeds: 1..50
limit: 20m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, clone: {promotable: true}}
  constraints:
    - {ticket: promoted db needs geo, loss-policy: demote}
    - {order: promote db then start vip}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 15s, fail-resource: {id: db, action: promote}}
  - {at: 16s, id: death, fail-resource: {id: db, how: die}}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: there, that: "elsewhere", after: death, within: 60s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
