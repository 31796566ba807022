# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# The probe of db hangs in the write of its promotion score. After its timeout the instance counts as failed, and is stopped.
ocf: 1
name: a-daemon-that-restarts-on-a-stalled-disk-gives-its-ticket-up
summary: All daemons of a site restart while their disks stall. They get no lease, and end the primary before another site takes the ticket.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n1: 6s}}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 3s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, clone: {promotable: true}}
  constraints:
    - {ticket: promoted db needs geo, loss-policy: demote}
    - {order: promote db then start vip}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 11s, acquire-after: 21s}

steps:
  - {at: 3s, grant: {ticket: geo}}
  - {at: 9s, kill: {node: all, down-for: 5s}}
  - {at: 10s, id: stalled, for: 70s, disk: {node: all, how: stall}}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and (promoted(db) > 0 or active(vip) > 0)"}
  eventually:
    - {id: there, that: "elsewhere", after: stalled, within: 60s, hold: 10s}
