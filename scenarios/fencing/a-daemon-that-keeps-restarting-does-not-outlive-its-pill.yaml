# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-daemon-that-keeps-restarting-does-not-outlive-its-pill
summary: n3 loses the network and the pill disk. Its daemon crashes every 5 s, and its unit restarts it. It is still reset.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: freeze}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 40s, fail-device: {device: pill, how: error, from: n3}, for: 70s}
  - {at: 40s, id: loss, partition: [[n1, n2], [n3]], for: 70s}
  - {at: 42s, every: 5s, times: 10, kill: {node: n3, down-for: 100ms}}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 2m}
