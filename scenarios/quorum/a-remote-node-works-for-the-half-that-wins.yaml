# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-works-for-the-half-that-wins
summary: A node of a pair with an arbiter dies. The remote node attaches to the survivor, and its watchdog does not reset it.
tags: [failover, watchdog]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, edge: {remote: true}}
  quorum:
    device: {host: arbiter, timeout: 3s}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {at: 10s..11s, id: lost, power-off: n1}

expect:
  always:
    - {id: remote-goes-on, that: "owner(web) == edge", from: lost}
  eventually:
    - {id: recovered, that: "running(db) and owner(db) != n1", after: lost, within: 17s, hold: 10s}
  sometimes:
    - {id: alone, that: "not up(n1) and quorate(n2)", from: 15s}
