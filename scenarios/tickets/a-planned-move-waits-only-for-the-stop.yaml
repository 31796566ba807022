# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-planned-move-waits-only-for-the-stop
summary: An operator moves the ticket to the other site and back, while a node and an arbiter are down. Neither move waits for an expiry.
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
  - {at: 8s, power-off: n3}
  - {at: 9s, for: 60s, fail-witness: {how: down, name: a2}}
  - {at: 20s..25s, id: away, other-site: take}
  - {at: 45s, id: back, for: 1s, revoke: {ticket: geo}}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: there, that: "elsewhere", after: away, within: 8s, hold: 10s}
    - {id: here, that: "running(vip)", after: back, within: 10s, hold: 10s}
