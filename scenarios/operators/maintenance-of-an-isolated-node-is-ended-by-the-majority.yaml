# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: maintenance-of-an-isolated-node-is-ended-by-the-majority
summary: A detached node restarts behind a partition and refuses to end its maintenance. The operator asks the majority, which fences it.
tags: [failover]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 4s, id: maintenance, for: 26s, maintenance: n3}
  - {at: 8s, restart: {node: n3, down-for: 10s}}
  - {at: 14s, id: split, partition: [[n1, n2], [n3]]}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
  eventually:
    - {id: recovered, that: "fenced(n3) and running(db)", after: split, within: 2m, hold: 5s}
  sometimes:
    - {id: restarted-alone, that: "members(n3) == n3 and owner(db) == n3", from: split}
