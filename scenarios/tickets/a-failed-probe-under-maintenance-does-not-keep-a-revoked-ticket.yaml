# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-probe-under-maintenance-does-not-keep-a-revoked-ticket
summary: A probe times out in maintenance mode. The node probes again, and so can release a ticket that another site is to take.
tags: [site-fails-over, tickets]
seeds: 1..50
limit: 6m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

other-cluster:
  nodes: [s1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s, maintenance-mode: true}
  - {at: 12s, fail-resource: {id: vip, how: die}}
  - {at: 12s, fail-resource: {id: vip, action: monitor, how: slow, takes: 5s}, for: 10s}
  - {at: 13s, config: {refresh: vip}}
  - {at: 16s, other-site: take}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: starts, that: "running(vip)", after: granted, within: 6s}
  sometimes:
    - {id: down, that: "not running(vip)", from: 13s}
