# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-fails-over-and-back
summary: This site loses the arbiters, and demotes its database before the other site takes the ticket. Later the other site loses them.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, clone: {promotable: true}}
  constraints:
    - {ticket: promoted db needs geo, loss-policy: demote}
    - {colocation: vip with promoted db}
    - {order: promote db then start vip}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s..20s, id: lost, for: 60s, fail-witness: {how: cut, from: [n1, n2, n3]}}
  - {at: 90s..100s, id: back, for: 60s, other-site: cut}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: there, that: "elsewhere and active(db) == 3", after: lost, within: 55s, hold: 15s}
    - {id: here, that: "running(vip)", after: back, within: 50s, hold: 20s}
