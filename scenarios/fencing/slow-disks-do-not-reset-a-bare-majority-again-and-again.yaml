# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: slow-disks-do-not-reset-a-bare-majority-again-and-again
summary: All disks take seconds for a sync, and one of three nodes is lost. The other two may be reset once, and then keep their leases.
tags: [watchdog, disk, gray-failure]
seeds: 1..50
limit: 12m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, id: slow, for: 300s, disk: {node: all, how: slow, takes: 2s..3s}}
  - {at: 15s, for: 300s, power-off: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: stay-up, that: "up(n1) and up(n2)", from: 60s}
  eventually:
    - {id: whole, that: "done(slow) and members == all and running(app)", after: slow, within: 6m}
  sometimes:
    - {id: serves, that: "running(app) and not member(n3)", from: 60s}
