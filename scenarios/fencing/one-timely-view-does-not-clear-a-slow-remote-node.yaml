# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-timely-view-does-not-clear-a-slow-remote-node
summary: A remote node with a slow disk accepts a view in time just after it was told to reset. Its next incarnation still stays out.
tags: [remote, gray-failure]
seeds: 1..50
limit: 4m

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {device: {host: 10.0.3.1}}
  fencing:
    - {id: pill, agent: fence_poison_pill, targets: all, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 10s, id: slow, for: 100h, disk: {node: x1, how: slow, takes: 411ms..1.646s}}
  - {at: 10s, crash: {node: x1, down-for: 1ms}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: runs, that: "running(app)", after: slow, within: 2m, hold: 30s}
  sometimes:
    - {id: is-down, that: "not up(x1)", from: 10s}
