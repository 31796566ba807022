# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-unplugged-node-loses-the-quorum-disk
summary: The node that would win a draw loses its network cable, and still reaches the quorum disk. The other node gets the vote.
tags: [failover, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: /dev/sda, timeout: 3s}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s..11s, id: pulled, unplug: n1}

expect:
  always:
    - {id: winner-goes-on, that: "owner(web) == n2", from: pulled}
  eventually:
    - {id: recovered, that: "owner(db) == n2", after: pulled, within: 17s}
  sometimes:
    - {id: reset, that: "not up(n1)", from: pulled}
