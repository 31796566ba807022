# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: at-level-2-a-restarted-fenced-node-does-not-stop-its-successor
summary: At protocol level 2 a storage-fenced node restarts, gets no answer from its device, and reports its old copy. Only that copy is stopped, in spite of stop_only.
tags: [fencing, unfencing, multiple-active]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}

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
    - {id: back, that: "done(restart) and has_storage(n2) and running(app)", after: restart, within: 1m, hold: 15s}
  sometimes:
    - {id: recovered, that: "owner(app) == n1", from: restart}
