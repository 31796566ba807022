# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-fenced-copy-does-not-stop-its-successor
summary: n1 is fenced from its storage and returns with its old copy, while the device gives no answer. Only the old copy is stopped.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 2, n2: 1}, meta: {multiple-active: stop_only, resource-stickiness: 100}}

steps:
  - {at: 5s, kill: {node: n1, down-for: 10s}}
  - {at: 14s, id: broken, for: 10s, fail-device: {device: san}}

expect:
  always:
    - {id: goes-on, that: "owner(app) == n2", from: broken}
  eventually:
    - {id: back, that: "done(broken) and members == all", after: broken, within: 40s, hold: 5s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
