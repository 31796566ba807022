# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: no link counts as lossy while the token changes (FailureDetector.ResetWhileIntervalChanges), which is probably why
# n5 is not blamed. No seed fails without the change of the token.
ocf: 1
name: a-node-with-two-lossy-links-fences-a-healthy-peer
summary: Just after a change of the token, n5 loses half of its packets to two peers. One of those healthy peers is fenced instead of n5.
tags: [no-needless-fencing]
seeds: 5..54
limit: 2m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {clock: {drift: +50ppm}}, n3: {clock: {drift: "-200ppm"}}, n4: {}, n5: {}}
  timing: {token: 100ms, join: 1ms}
  fencing:
    - {id: lun, agent: "sim:unfencing"}
  resources:
    - id: g1
      group:
        - {id: r1, agent: "ocf:heartbeat:Dummy", monitor: 5s}
        - {id: r2, agent: "ocf:heartbeat:Dummy", monitor: 5s}
    - id: g2
      group: [{id: r3, agent: "ocf:heartbeat:Dummy", monitor: 1s}, {id: r4, agent: "ocf:heartbeat:Dummy"}]

workload:
  - {id: drawn-group-member, kind: group-member, clients: 2, think: exp(500ms)}
  - {id: drawn-queues, kind: queues, clients: 3, think: exp(2s), from: 1s}

steps:
  - at: 3s
    maintenance: n3
    for: 10ms
  - at: 4s
    fail-device: {device: lun}
    for: 1ms
  - at: 4s
    pause: [n1, n4]
    for: 1s
  - at: 5s
    reconfigure: {monitor: 1s}
    for: 13s
  - at: 10s
    pause: n1
    for: 1ms
  - at: 8s
    pause: n2
    for: 325ms
  - at: 10s
    reconfigure: {}
    for: 1ms
  - at: 11s
    pause: n4
    for: 800ms
  - at: 10s
    link: {to: n1, latency: 2ms..8ms}
    for: 10ms
  - at: 16s
    reconfigure: {prefer: {resource: g2, node: n5}, monitor: 1.6s, token: 700ms}
  - at: 17s
    link: {from: [n1, n2], to: n5, both-ways: true, loss: 50%, duplicate: 14%, reorder: 21%}
    for: 10s
  - at: 18s
    restart: {node: n1, down-for: 10ms}
  - at: 20s
    restart: {node: n3, down-for: 10ms}
  - at: 20s
    pause: n3
    for: 1ms

expect:
  always:
    - {id: runs-once, that: "active(g1) <= 2"}
  eventually:
    - {id: starts, that: "running(g1)", within: 100s}
  sometimes:
    - {id: reached, that: "not up(n3)"}
