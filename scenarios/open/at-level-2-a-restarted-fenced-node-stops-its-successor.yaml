# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: at-level-2-a-restarted-fenced-node-stops-its-successor
summary: At protocol level 2 a storage-fenced node restarts, cannot unfence itself, and reports its old copy. With stop_only the service stays down until a cleanup.
tags: [converges, storage-fencing, multiple-active]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {multiple-active: stop_only}, prefer: {n2: 100}}

steps:
  - {at: 2s, id: restart, kill: {node: n2, down-for: 400ms}}
  - {when: "not has_storage(n2) and owner(app) == n1", fail-device: {device: san}, for: 5s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: recovered, that: "owner(app) == n1", from: restart}
