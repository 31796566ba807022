# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-ticket-stays-while-no-other-site-can-use-it
summary: One of two services fails while the other site is in standby. The healthy one goes on until that site can run both.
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
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
    - {ticket: web needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

other-cluster:
  name: south
  nodes: [s1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
    - {ticket: web needs geo}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 8s, for: 72s, other-site: {standby: s1}}
  - {at: 15s, fail-resource: {id: vip, action: start}}
  - {at: 16s..18s, id: death, fail-resource: {id: vip, how: die}}
  - {at: 80s, id: able, wait: {until: stable}}

expect:
  always:
    - {id: serves, that: "running(web)", from: death, until: able}
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: there, that: "elsewhere", after: able, within: 35s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
