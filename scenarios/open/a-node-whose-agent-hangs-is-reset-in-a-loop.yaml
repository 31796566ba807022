# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the node is reset because its stop has timed out. After its boot the probe hangs too, so the resource may run
# there and starts nowhere else. The stop times out again, and the node is reset again. `fence-loop-window` keeps a node
# off only where a power switch fences it.
# Remedy: repair the agent or what it waits for, or switch the node off.
ocf: 1
name: a-node-whose-agent-hangs-is-reset-in-a-loop
summary: An agent hangs on one node, also after a boot. The watchdog resets that node again and again, and the resource runs nowhere.
tags: [served-during-faults, fencing]
seeds: 1..50
limit: 15m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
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
