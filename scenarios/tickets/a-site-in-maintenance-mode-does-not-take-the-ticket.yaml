# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-in-maintenance-mode-does-not-take-the-ticket
summary: The holder has a blackout. This site could start nothing, so it leaves the ticket for the holder to take again.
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
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s, other-site: take}
  - {at: 25s, maintenance-mode: true}
  - {at: 30s, for: 70s, other-site: crash}
  - {at: 100s, id: back, wait: {until: stable}}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: there, that: "elsewhere", after: back, within: 10s, hold: 10s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
