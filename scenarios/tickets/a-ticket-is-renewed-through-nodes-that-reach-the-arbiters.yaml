# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-ticket-is-renewed-through-nodes-that-reach-the-arbiters
summary: The coordinator loses the arbiters. Later each other node reaches only one of them. The service goes on.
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
  - {at: 10s..20s, id: cut, for: 90s, fail-witness: {how: cut, from: n1}}
  - {at: 50s, for: 50s, fail-witness: {how: cut, name: a1, from: n2}}
  - {at: 50s, for: 50s, fail-witness: {how: cut, name: a2, from: n3}}
  - {at: 50s, for: 50s, fail-witness: {how: cut, name: a3, from: [n2, n3]}}

expect:
  always:
    - {id: serves, that: "running(vip)", from: cut}
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: starts, that: "running(vip)", after: granted, within: 8s}
  sometimes:
    - {id: ran-here, that: "running(vip)"}
