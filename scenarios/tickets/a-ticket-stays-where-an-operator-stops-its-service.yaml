# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-ticket-stays-where-an-operator-stops-its-service
summary: An operator disables the service, then what it depends on, and puts the site in standby for a moment. The ticket stays.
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
    - {id: fs, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
    - {order: fs then vip}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s, for: 40s, config: {disable: vip}}
  - {at: 60s, for: 40s, config: {disable: fs}}
  - {at: 110s, id: last, for: 10s, standby: n1}

expect:
  never:
    - {id: moves, that: "elsewhere"}
  eventually:
    - {id: back, that: "running(vip)", after: last, within: 15s, hold: 30s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
