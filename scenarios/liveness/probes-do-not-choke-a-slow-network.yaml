# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: probes-do-not-choke-a-slow-network
summary: A full packet takes a link for a whole heartbeat. Losses and a stalled disk start probes, which cost no well node its place.
tags: [bandwidth, mtu]
seeds: 1..50
limit: 2m

cluster:
  nodes: {count: 7}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

network:
  default: {bandwidth: 64kbit}

steps:
  - {at: 10s..11s, id: dead, power-off: n5}
  - {at: 10s..12s, link: {loss: 20%}, for: 2s}
  - {at: 14s, disk: {node: n2, how: stall}, for: 3s}
  - {at: 15s, kill: {node: n3, down-for: 1ms}}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n1) or fenced(n4) or fenced(n6) or fenced(n7)"}
  eventually:
    - {id: recovered, that: "running(app) and stable", after: dead, within: 20s, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n5)"}
