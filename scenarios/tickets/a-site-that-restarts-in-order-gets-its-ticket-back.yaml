# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-that-restarts-in-order-gets-its-ticket-back
summary: The only node of a site stops its service and restarts, while a clone asks for the ticket. It does not wait for the reservation.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s, for: 80s, copy-cluster: cloned}
  - {at: 30s..35s, id: restarted, restart: n1}
  - {at: 50s, id: later, heal: all}

expect:
  never:
    - {id: both, that: "elsewhere"}
  eventually:
    - {id: stops, that: "not running(vip)", after: restarted, within: 5s}
    - {id: back, that: "running(vip)", after: later, within: 1s, hold: 40s}
  sometimes:
    - {id: served, that: "running(vip)", from: granted}
