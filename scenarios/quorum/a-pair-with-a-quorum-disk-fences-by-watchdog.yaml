# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-with-a-quorum-disk-fences-by-watchdog
summary: The link of a pair with a quorum disk fails. The winner keeps its service, and recovers the other one after the loser's reset.
tags: [failover, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: /dev/sda, timeout: 3s}
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s..11s, id: split, drop: {from: n1, to: n2}}

expect:
  always:
    - {id: winner-goes-on, that: "up(n1) and owner(db) == n1 and active(web) <= 1", from: split}
  eventually:
    - {id: recovered, that: "owner(web) == n1", after: split, within: 17s, hold: 15s}
  sometimes:
    - {id: reset, that: "not up(n2)", from: split}
