# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-is-announced-again-to-a-member-that-was-out-of-reach
summary: A remote node is unfenced while its link to one member is down. It repeats the announcement of its restart, and is not fenced again.
tags: [fencing, remote]
seeds: 1..50
limit: 5m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, x1: {remote: true}}
  fencing: [{id: port, agent: fence_ifmib, cuts: network}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {x1: 10}}]

steps:
  - {at: 7s, for: 5s, pause: x1}
  - {at: 11s, id: cut, for: 6s, drop: {from: x1, to: n3, both-ways: true}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1", from: 17s}
  eventually:
    - {id: returns, that: "done(cut) and running(app) and not fenced(x1) and owner(app) == x1", after: cut, within: 20s, hold: 40s}
  sometimes:
    - {id: is-fenced, that: "fenced(x1)"}
