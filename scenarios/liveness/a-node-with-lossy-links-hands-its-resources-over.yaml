# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-with-lossy-links-hands-its-resources-over
summary: n1 loses a quarter of its packets, too few to lose contact at once. The database moves away.
tags: [network]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  properties: {sick-node-handover: 20s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 30s, id: sick, link: {from: n1, both-ways: true, loss: 25%}, for: 3m}

expect:
  never:
    - {id: no-other-is-fenced, that: "fenced(n2) or fenced(n3)"}
  eventually:
    - {id: moved, that: "running(db) and owner(db) != n1", after: sick, within: 2m}
  sometimes:
    - {id: without-fencing, that: "running(db) and owner(db) != n1 and fence_attempts(n1) == 0"}
