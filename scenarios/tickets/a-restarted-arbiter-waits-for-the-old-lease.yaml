# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-arbiter-waits-for-the-old-lease
summary: The only arbiter is restarted while the holder does not reach it. An operator moves the ticket, and the other site must wait.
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
  - {at: 10s..15s, id: lost, for: 70s, fail-witness: {how: cut, from: [n1, n2, n3]}}
  - {at: 16s, for: 1s, fail-witness: {how: down}}
  - {at: 18s, other-site: take}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: there, that: "elsewhere", after: lost, within: 60s}
