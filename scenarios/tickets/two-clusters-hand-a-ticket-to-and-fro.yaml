# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-clusters-hand-a-ticket-to-and-fro
summary: The other site is a whole cluster. It keeps its ticket through the loss of a node, gives it up without quorum, and takes it back when this site is cut off.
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
  - {at: 15s..17s, other-site: {crash: {node: dc, down-for: 10s}}}
  - {at: 45s..50s, id: split, for: 50s, other-site: {unplug: all}}
  - {at: 110s, id: lost, for: 50s, fail-witness: {how: cut, from: [n1, n2, n3]}}

expect:
  always:
    - {id: stays-there, that: "elsewhere", from: 14s, until: split}
  never:
    - {id: both, that: "elsewhere and active(app) > 0"}
  eventually:
    - {id: here, that: "running(app)", after: split, within: 45s, hold: 10s}
    - {id: back, that: "elsewhere", after: lost, within: 45s}
  sometimes:
    - {id: at-neither, that: "not elsewhere and active(app) == 0", from: split}
