# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cut-link-beside-slow-disks-ends-in-one-view
summary: All disks take seconds for a sync, and the link between two of three nodes is cut. One end stays with the third node, and serves.
tags: [watchdog, disk, gray-failure]
seeds: 1..50
limit: 12m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, for: 310s, disk: {node: all, how: slow, takes: 2s..3s}}
  - {at: 24s, id: cut, for: 300s, drop: {from: n1, to: n3, both-ways: true}}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "done(cut) and members == all and running(app)", after: cut, within: 7m}
  sometimes:
    - {id: one-end-is-out, that: "quorate(n2) and not (member(n1) and member(n3))", from: 25s}
