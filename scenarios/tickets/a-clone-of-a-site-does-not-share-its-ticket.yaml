# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-clone-of-a-site-does-not-share-its-ticket
summary: A clone of the site asks for its ticket, while the daemon of the original restarts. The original keeps the ticket.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1]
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
  - {at: 10s, for: 80s, copy-cluster: cloned}
  - {at: 30s..35s, kill: {node: n1, down-for: 300ms}}

expect:
  never:
    - {id: both, that: "elsewhere"}
  eventually:
    - {id: undisturbed, that: "running(vip)", after: granted, within: 6s, hold: 80s}
  sometimes:
    - {id: served, that: "running(vip)", from: granted}
