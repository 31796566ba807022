# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rolling-reboot-of-a-pair-needs-no-arbiter
summary: The arbiter hangs as a rolling reboot begins, and the second node leaves as soon as the first has joined. The service only moves.
tags: [operator, watchdog]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s..11s, for: 60s, fail-witness: {how: hang}}
  - {at: 10s, id: first, restart: {node: n1, down-for: 15s}}
  - {when: "quorate(n1)", from: 20s, id: second, restart: {node: n2, down-for: 15s}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: has-quorum, that: "quorate(n1) or quorate(n2)", from: first}
  eventually:
    - {id: moved, that: "owner(vip) == n2", after: first, within: 2s, hold: 10s}
    - {id: moved-back, that: "owner(vip) == n1", after: second, within: 2s, hold: 30s}
  sometimes:
    - {id: alone, that: "quorate(n1) and not up(n2)", from: second}
