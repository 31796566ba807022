# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-with-watchdogs-come-and-go
summary: Three nodes with watchdogs add a fourth and remove it. No node is reset or restarted, and two of the three then keep their leases.
tags: [configuration, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

workload:
  - {id: lockers, kind: dlm-locks, clients: 4, keys: 2, think: exp(400ms), from: 3s, until: 45s}
  - {id: leaders, kind: state-holder, clients: 2, keys: 1, think: exp(2s), from: 3s, until: 45s}

steps:
  - {at: 0s, reconfigure: {without: [n4]}}
  - {at: 8s, id: first, reconfigure: {}}
  - {at: 20s, reconfigure: {without: [n4]}}
  - {at: 35s, id: last, power-off: n1}

expect:
  always:
    - {id: clients-go-on, that: "ousted(n1) == 0 and quorate(n1) and ousted(n2) == 0 and quorate(n2) and ousted(n3) == 0 and quorate(n3)", from: first, until: last}
    - {id: db-goes-on, that: "owner(db) == n1 and not fenced(any)", from: first, until: last}
  eventually:
    - {id: joined, that: "members(n1) == all and stable", after: first, within: 10s}
    - {id: failover, that: "done(last) and running(db) and owner(db) != n1", after: last, within: 40s, hold: 5s}
  sometimes:
    - {id: changed-under-load, that: "change(n1) > 0 and locks(any) > 0"}
