# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-remote-node-waits-with-the-members-for-a-removal
summary: n4 starts again just when its removal is agreed on, which restarts all nodes. Neither the members nor the remote node restart before n4 has left once more.
tags: [configuration, remote]
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {}, edge: {remote: true}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n4: INFINITY}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

network:
  default: {latency: 40ms..50ms}

steps:
  - {at: 3s, restart: {node: n4, down-for: 3100ms..3500ms}}
  - {at: 8s, id: remove, reconfigure: {without: [n4]}}

expect:
  always:
    - {id: once, that: "active(db) <= 1"}
    - {id: all-wait, that: "owner(db) != n4 or (change(n1) == 0 and change(edge) == 0)"}
    - {id: web-stays, that: "owner(web) == edge and not fenced(edge)", from: remove}
  eventually:
    - {id: removed, that: "change(n1) == 1 and change(edge) == 1 and running(db) and owner(db) != n4", after: remove, within: 30s, hold: 10s}
  sometimes:
    - {id: holds-it-up, that: "owner(db) == n4 and change(n1) == 0", from: remove}
