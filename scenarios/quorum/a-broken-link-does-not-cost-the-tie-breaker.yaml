# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-broken-link-does-not-cost-the-tie-breaker
summary: Three of four nodes are left, and the link between the oldest one and the tie-breaker breaks. The third node stays with the tie-breaker.
tags: [failover]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  quorum:
    auto-tie-breaker: true
    auto-tie-breaker-node: [n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s, power-off: n4}
  - {at: 20s..21s, id: cut, drop: {from: n1, to: n3, both-ways: true}}

expect:
  always:
    - {id: quorum-lasts, that: "owner(web) == n2", from: cut}
  eventually:
    - {id: recovered, that: "running(db) and owner(db) != n1", after: cut, within: 20s}
  sometimes:
    - {id: other-end-goes, that: "fenced(n1)"}
