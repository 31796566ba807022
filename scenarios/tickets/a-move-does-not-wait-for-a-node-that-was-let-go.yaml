# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-move-does-not-wait-for-a-node-that-was-let-go
summary: A leaving node has stopped everything, and its daemon hangs before it ends. The ticket moves at once. The node wakes up within its old lease, and starts nothing.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 60s, acquire-after: 20s}

steps:
  - {at: 3s, grant: {ticket: geo}}
  - {at: 14s, leave: n3}
  - {at: 14001ms..14020ms, for: 30s, pause: n3}
  - {at: 20s, id: move, other-site: take}

expect:
  sometimes:
    - {id: let-go, that: "elsewhere and up(n3)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: there, that: "elsewhere", after: move, within: 30s}
