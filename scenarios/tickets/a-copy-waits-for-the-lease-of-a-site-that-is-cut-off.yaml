# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-copy-waits-for-the-lease-of-a-site-that-is-cut-off
summary: A restored backup reaches the arbiter, and the original no longer does. No site gets the ticket before the original has stopped.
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
  - {at: 15s, id: cut, for: 90s, fail-witness: {how: cut, from: [n1, n2, n3]}}
  - {at: 20s, for: 80s, copy-cluster: restored}

expect:
  never:
    - {id: both, that: "elsewhere and running(vip)"}
  eventually:
    - {id: moves, that: "elsewhere", after: cut, within: 60s}
  sometimes:
    - {id: served, that: "running(vip)", from: granted}
