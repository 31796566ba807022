# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-wait-for-a-silent-arbiter-is-bounded
summary: A pair splits while its arbiter hangs. Both nodes keep their resources until the timeout, and then stop them.
tags: [failover]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter, timeout: 5s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s, for: 20s, fail-witness: {how: hang}}
  - {at: 10s, id: split, partition: [[n1], [n2]]}

expect:
  always:
    - {id: kept, that: "owner(db) == n1 and owner(web) == n2", from: split, until: 15s}
  eventually:
    - {id: stopped, that: "active(db) == 0 and active(web) == 0", after: split, within: 8s}
  sometimes:
    - {id: decided-later, that: "fenced(any) and running(db) and running(web)"}
