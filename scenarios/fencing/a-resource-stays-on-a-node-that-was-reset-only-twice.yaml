# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-stays-on-a-node-that-was-reset-only-twice
summary: The watchdog of n1 resets it twice, and n1 returns before either reset is confirmed. That is no fence loop, so a resource stays there.
tags: [fencing]
seeds: 79117512..79117561
limit: 3m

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
