# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failover-avoids-a-node-that-loses-large-packets
summary: n1 is known to lose large packets when n5 dies. The service and the promoted role go to healthy nodes, and move only once.
tags: [gray, mtu]
seeds: 1..50
limit: 3m

cluster:
  nodes: {count: 5}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}
    - {id: db, agent: "ocf:pacemaker:Stateful", clone: {promotable: true}}
  constraints:
    - {location: promoted db on n5, score: 100}

steps:
  - {at: 10s, link: {to: n1, drop-larger: 1000B}, for: 90s}
  - {at: 50s..51s, id: lost, power-off: n5}

expect:
  never:
    - {id: on-the-degraded-node, that: "owner(app) == n1", from: lost}
    - {id: promoted-there, that: "primary(db) == n1", from: lost}
  eventually:
    - {id: failover, that: "running(app) and owner(app) != n5", after: lost, within: 5s, hold: 60s}
  sometimes:
    - {id: could-have-run-it, that: "member(n1) and running(app) and fenced(n5)", from: lost}
