# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-slow-node-stops-a-resource-when-its-lease-ends
summary: A slow node loses its arbiter, and stops the service when the lease ends. It may do so before it reports the expiry, and L2 accepts that.
tags: [tickets]
seeds: 1..50
limit: 6m

cluster:
  name: north
  nodes: [n1]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: busy, agent: "ocf:heartbeat:Dummy", monitor: 100ms}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 8s, id: cut, fail-witness: {how: cut, name: a1, from: n1}, for: 30s}
  - {at: 15s, slow: {node: n1, takes: 50ms..150ms}, for: 20s}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: starts, that: "running(vip)", after: granted, within: 6s}
  sometimes:
    - {id: outlasts-the-cut, that: "running(vip)", from: cut}
