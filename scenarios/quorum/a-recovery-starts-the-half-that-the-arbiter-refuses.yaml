# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-starts-the-half-that-the-arbiter-refuses
summary: The node that had the vote is lost for good. Its peer may lack writes and gets no vote, until an operator recovers the cluster.
tags: [operator, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter, timeout: 3s}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s, power-off: n2}
  - {at: 30s, id: lost, power-off: n1}
  - {at: 31s, power-on: n2}
  - {at: 70s, id: recover, recover: n2}

expect:
  never:
    - {id: stale-winner, that: "quorate(n2)", from: lost, until: recover}
  eventually:
    - {id: serves, that: "owner(db) == n2 and owner(web) == n2", after: recover, within: 30s, hold: 15s}
  sometimes:
    - {id: refused, that: "members(n2) == n2", from: lost, until: recover}
