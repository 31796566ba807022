# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-link-does-not-reset-a-whole-pair
summary: The link of a pair with an arbiter loses most packets. Each node needs the lease of the other, and the winner of a draw is never reset.
tags: [failover, watchdog]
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
  - {at: 10s..11s, id: loss, for: 20s, link: {from: n1, to: n2, both-ways: true, loss: 60%}}

expect:
  always:
    - {id: winner-goes-on, that: "up(n1) and owner(db) == n1", from: loss}
  eventually:
    - {id: recovered, that: "done(loss) and running(web)", after: loss, within: 1m}
  sometimes:
    - {id: split, that: "members(n1) == n1", from: loss}
