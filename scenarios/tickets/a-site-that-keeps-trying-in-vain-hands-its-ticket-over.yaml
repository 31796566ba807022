# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-that-keeps-trying-in-vain-hands-its-ticket-over
summary: No failure bans the service, so its site would try to start it for ever. The other site takes over.
tags: [tickets]
seeds: 1..50
limit: 20m

cluster:
  name: north
  nodes: [n1]
  properties: {start-failure-is-fatal: false}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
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
    - {id: there, that: "elsewhere", after: death, within: 60s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
