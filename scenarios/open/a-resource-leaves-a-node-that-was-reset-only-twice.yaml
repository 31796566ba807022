# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: probably Fencer.CountFencing, which counts the incarnation that the view knows when a long wait for a watchdog
# ends. n1 would then count as fenced three times, so that resources prefer other nodes.
ocf: 1
name: a-resource-leaves-a-node-that-was-reset-only-twice
summary: The watchdog of n1 resets it twice. When another node returns much later, a healthy resource moves there from n1.
tags: [no-needless-fencing]
seeds: 79117512..79117561
limit: 3m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: storage, group: [{id: fs, agent: "ocf:heartbeat:Filesystem"}]}

steps:
  - {at: 0s, fail-resource: {id: fs, action: start, count: 2}}
  - {at: 1s, fence: n1}
  - {at: 10s, for: 10s, unplug: n1}
  - {at: 30s, for: 60s, unplug: n3}

expect:
  always:
    - {id: runs-once, that: "active(fs) <= 1"}
  eventually:
    - {id: starts, that: "running(fs)", within: 100s}
  sometimes:
    - {id: is-away, that: "not quorate(n3)", from: 30s}
