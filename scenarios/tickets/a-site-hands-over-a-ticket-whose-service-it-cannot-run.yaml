# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-hands-over-a-ticket-whose-service-it-cannot-run
summary: A service fails and starts on no node of its site. The site stops what else needs the ticket, and the other one takes over.
tags: [tickets]
seeds: 1..50
limit: 20m

cluster:
  name: north
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
    - {ticket: web needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 15s, fail-resource: {id: vip, action: start}}
  - {at: 16s..18s, id: death, fail-resource: {id: vip, how: die}}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: there, that: "elsewhere", after: death, within: 35s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
