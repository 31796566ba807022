# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-node-detaches-from-a-leased-resource
summary: All nodes leave under maintenance. They stop what needs the ticket, because nothing would stop it when the lease expires.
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
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 8s, maintenance-mode: true}
  - {at: 15s, id: left, leave: all}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: there, that: "elsewhere", after: left, within: 60s}
