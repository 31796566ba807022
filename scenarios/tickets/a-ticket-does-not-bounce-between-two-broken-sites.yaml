# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-ticket-does-not-bounce-between-two-broken-sites
summary: The service starts at neither site, and both forget their failures. After three handovers the ticket stays where it is.
tags: [tickets]
seeds: 1..50
limit: 20m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, meta: {failure-timeout: 10s}}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

other-cluster:
  name: south
  nodes: [s1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, meta: {failure-timeout: 10s}}
  constraints:
    - {ticket: vip needs geo}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s, other-site: {fail-resource: {id: vip, action: start}}}
  - {at: 15s, fail-resource: {id: vip, action: start}}
  - {at: 16s..18s, id: death, fail-resource: {id: vip, how: die}}
  - {at: 5m, stop: {}}

expect:
  always:
    - {id: rests, that: "elsewhere", from: 140s}
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: there, that: "elsewhere", after: death, within: 40s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
