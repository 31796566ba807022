# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-leaves-with-its-quorum-is-not-promoted
summary: The primary's node has most votes and restarts, so the other watchdog nodes leave too. The role is not passed on among them.
tags: [watchdog]
seeds: 1..50

cluster:
  nodes: {n1: {votes: 3}, n2: {}, n3: {}}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 24s}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", monitor: 3s, clone: {promotable: true}}

workload:
  - {id: clients, kind: leave-watchers, clients: 4, think: exp(1s), from: 3s, until: 20s}

steps:
  - {at: 8s, id: stopped, restart: {node: n1, join-timeout: 2m}}

expect:
  never:
    - {id: none-is-fenced, that: "fenced(any)"}
  eventually:
    - {id: all-stop, that: "active(db) == 0", after: stopped, within: 1m}
  sometimes:
    - {id: clients-delay-the-leave, that: "awaited(any) > 0"}
