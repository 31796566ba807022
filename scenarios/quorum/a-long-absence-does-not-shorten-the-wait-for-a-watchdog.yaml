# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-long-absence-does-not-shorten-the-wait-for-a-watchdog
summary: n3 has not seen n1 for long, while n2 renewed the lease of n1. Quorum passes through n2 to n3 alone, which must wait for the reset of n1.
tags: [failover, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  quorum:
    device: {host: arbiter, algorithm: lms}
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 3m}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s, partition: [[n1, n2], [n3]]}
  - {at: 5m, id: turn, partition: [[n1], [n2, n3]]}
  - {at: 5m, fail-witness: {how: cut, from: n1}}
  - {at: 310s, id: last, restart: {node: n2, down-for: 200s}}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: recovered, that: "owner(db) == n3", after: turn, within: 4m}
  sometimes:
    - {id: alone, that: "members(n3) == n3 and quorate(n3) and owner(db) == n1", from: last}
