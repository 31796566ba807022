# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-ticket-expires-without-quorum-or-disk
summary: All disks stall and the site splits, under maintenance and with frozen resources. Each node still stops what needs the ticket.
tags: [tickets]
seeds: 1..50
limit: 10m

cluster:
  name: north
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}
    - {id: db, agent: "ocf:pacemaker:Stateful", monitor: 1s, start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s, clone: {promotable: true}}
  constraints:
    - {ticket: promoted db needs geo, loss-policy: demote}
    - {colocation: vip with promoted db}
    - {order: promote db then start vip}
  tickets:
    - {id: geo, sites: [north, south], arbiters: [{host: a1}, {host: a2}, {host: a3}], expire: 20s, acquire-after: 20s}

steps:
  - {at: 3s, id: granted, grant: {ticket: geo}}
  - {at: 8s, for: 90s, unmanage: db}
  - {at: 15s, for: 70s, disk: {node: all, how: stall}}
  - {at: 15500ms, for: 80s, maintenance: all}
  - {at: 16s, id: lost, for: 70s, partition: [[n1], [n2], [n3]]}

expect:
  sometimes:
    - {id: ran-here, that: "running(vip)"}
  never:
    - {id: both, that: "elsewhere and active(vip) > 0"}
  eventually:
    - {id: stopped, that: "active(vip) == 0", after: lost, within: 34s}
    - {id: there, that: "elsewhere", after: lost, within: 68s}
