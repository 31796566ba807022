# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-site-keeps-its-ticket-through-restarts
summary: The only arbiter restarts and is wiped, all daemons restart, and the coordinator crashes. The ticket stays at this site.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
  constraints:
    - {ticket: vip needs geo}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 10s..15s, for: 2s, fail-witness: {how: down}}
  - {at: 20s..25s, kill: {node: all, down-for: 300ms}}
  - {at: 40s..45s, fail-witness: {how: wipe}}
  - {at: 60s, id: crashed, crash: {node: dc, down-for: 10s}}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere"}
  eventually:
    - {id: undisturbed, that: "running(vip)", after: granted, within: 6s, hold: 50s}
    - {id: recovered, that: "running(vip)", after: crashed, within: 15s, hold: 60s}
