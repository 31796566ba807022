# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n4 and n5 would lose by the restored votes, so the votes 1, 1, 1, 1, 2 stay in force, with n5 as
# the tie-breaker. By those n1 and n5 win, and n2, n3 and n4 do not. The three cannot rule out that n1 and n5 have
# committed something before n5 lost its disk. Only n1 would still have that, so to go on could lose a commit (S6).
# Remedy: start n1, or run `ocf cluster recover`.
ocf: 1
name: a-majority-waits-for-a-last-winner-that-lost-its-disk
summary: One of five nodes is off. Two others win a split, and one of them gets a new disk. It may have committed together with the absent node, so the other three wait.
tags: [disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {votes: 2}, n2: {}, n3: {votes: 2}, n4: {votes: 2}, n5: {}}
  quorum: {auto-tie-breaker: true, auto-tie-breaker-node: highest}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, power-off: n1}
  - {at: 5s, reconfigure: {votes: [1, 1, 1, 1, 2]}, for: 15s}
  - {at: 15s, partition: [[n2, n3], [n1, n4, n5]], for: 20s}
  - {at: 25s, disk: {node: n5, how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: waits, that: "not quorate(n4)", from: 30s}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: half-wins, that: "quorate(n4) and not quorate(n2)"}
