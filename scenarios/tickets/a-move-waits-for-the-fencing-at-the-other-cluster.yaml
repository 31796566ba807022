# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-move-waits-for-the-fencing-at-the-other-cluster
summary: The node that runs the service at the other cluster hangs, and its switch is slow. That cluster keeps a revoked ticket until the node is off.
tags: [tickets]
seeds: 1..50

cluster:
  name: north
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints: [{ticket: app needs geo}]
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 15s, acquire-after: 15s}

other-cluster:
  name: south
  nodes: [s1, s2, s3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, prefer: {s1: 100}}
  constraints: [{ticket: app needs geo}]

steps:
  - {at: 3s, other-site: {grant: {ticket: geo}}}
  - {at: 14s, other-site: {fail-device: {device: pdu, how: slow, takes: 45s, count: 1}}}
  - {at: 15s, id: hangs, for: 60s, other-site: {pause: s1}}
  - {at: 16s..20s, revoke: {ticket: geo}}
  - {at: 24s, id: moved, grant: {ticket: geo}}

expect:
  never:
    - {id: early, that: "active(app) > 0", until: 60s}
    - {id: both, that: "elsewhere and active(app) > 0"}
  eventually:
    - {id: here, that: "running(app)", after: moved, within: 60s}
  sometimes:
    - {id: there, that: "elsewhere", from: 50s}
