# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-link-does-not-reset-a-bare-majority
summary: Two of three nodes are left, so each needs the lease of the other. Their link loses some packets, and neither is reset.
tags: [failover, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 5s, power-off: n3}
  - {at: 10s..11s, id: loss, for: 60s, link: {from: n1, to: n2, both-ways: true, loss: 10%}}

expect:
  always:
    # Four lost heartbeats in a row still split the view, and the resources stop until it has formed again.
    - {id: neither-is-reset, that: "up(n1) and up(n2)", from: loss}
  eventually:
    - {id: recovered, that: "done(loss) and running(web)", after: loss, within: 2m}
  sometimes:
    - {id: recovered-under-loss, that: "running(web) and not done(loss)", from: loss}
