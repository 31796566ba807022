# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-of-a-pair-whose-agent-hangs-is-reset-only-once
summary: An agent hangs on one node of a pair with an arbiter, also after a boot. The watchdog resets that node once, and its peer takes over.
tags: [fencing, watchdog]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: arbiter}}
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 30s, fail-resource: {id: app, node: n1, action: stop, how: hang}}
  - {at: 30s, id: hang, fail-resource: {id: app, node: n1, action: monitor, how: hang}}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  recovers:
    - {id: moved, that: "served(app) and owner(app) != n1", after: hang, within: 10m}
  sometimes:
    - {id: reset, that: "not powered(n1) or not up(n1)", from: hang}
