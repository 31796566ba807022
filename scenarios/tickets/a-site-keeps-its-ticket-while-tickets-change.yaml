# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-keeps-its-ticket-while-tickets-change
summary: The times of a ticket grow and shrink again, and another ticket comes and goes. The service is not disturbed.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2, n3]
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
  - {at: 10s..20s, for: 30s, reconfigure: {tickets: [{id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 40s, acquire-after: 30s}, {id: spare, sites: [north, west], arbiters: [{host: a1}]}]}}

expect:
  never:
    - {id: both, that: "elsewhere"}
  eventually:
    - {id: undisturbed, that: "running(vip)", after: granted, within: 6s, hold: 80s}
  sometimes:
    - {id: changed, that: "change(n1) == 2"}
