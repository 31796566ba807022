# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-daemon-that-restarts-twice-a-second-does-not-outlive-its-pill
summary: Each incarnation of the isolated n3 finds its pill, and dies before a watchdog that it had opened for a reset would fire. It is still reset.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 40s, id: loss, partition: [[n1, n2], [n3]], for: 70s}
  - {at: 40s, every: 500ms, times: 100, kill: {node: n3, down-for: 100ms}}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 42s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
