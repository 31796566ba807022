# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-leaves-while-one-quorum-disk-is-down
summary: One of three quorum disks is down, and a node of a pair with watchdogs restarts. Its peer counts on the other two disks, and stays.
tags: [operator, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    disk: {device: [/dev/sda, /dev/sdb, /dev/sdc], timeout: 3s}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 5s, fail-witness: {how: down, name: /dev/sda}}
  - {at: 10s, id: leave, restart: {node: n1, down-for: 10s}}

expect:
  always:
    - {id: peer-goes-on, that: "owner(web) == n2", from: leave}
  eventually:
    - {id: back, that: "done(leave) and owner(db) == n1", after: leave, within: 30s}
  sometimes:
    - {id: moved, that: "not up(n1) and owner(db) == n2"}
