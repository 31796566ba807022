# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-watchdog-pair-with-an-arbiter-stops-in-order
summary: Each node of a pair restarts, one restarts while the arbiter is down, and the cluster is stopped. No watchdog resets a node.
tags: [operator, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter, timeout: 3s}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}

steps:
  - {at: 10s, id: first, restart: {node: n1, down-for: 10s}}
  - {at: 30s, restart: {node: n2, down-for: 10s}}
  - {at: 70s, for: 25s, fail-witness: {how: down}}
  - {at: 75s, id: last, restart: {node: n1, down-for: 10s}}
  - {at: 110s, id: both, for: 10s, cluster-stop: n1}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: peer-goes-on, that: "owner(web) == n2", from: first, until: 29s}
  eventually:
    - {id: moved, that: "not up(n1) and owner(db) == n2", after: first, within: 5s, hold: 5s}
    - {id: stopped, that: "not up(any) and active(db) == 0 and active(web) == 0", after: both, within: 3s}
    - {id: back, that: "done(last) and running(db) and running(web)", after: last, within: 30s, hold: 5s}
  sometimes:
    - {id: serves-without-arbiter, that: "not up(n1) and running(db) and running(web)", from: 82s, until: 85s}
