# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-burst-of-changes-has-a-fenced-node-fenced-again
summary: A daemon restarts during a burst of configuration changes. Its node is kept out of the view and fenced from its storage again and again, although it is healthy.
tags: [no-needless-fencing, reconfigure, storage-fencing]
seeds: 1..60
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 2s, consensus: 5s, fast-detection: true}
  fencing:
    - {id: san, agent: fence_scsi, off-takes: 2.5s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, kill: {node: n1, down-for: 1.6s}}
  - {at: 2.5s, reconfigure: {votes: [1, 2, 1, 1, 1]}, for: 400ms}
  # The shorter token also shortens the time for which L2 accepts the restart as a reason.
  - {at: 5s, reconfigure: {token: 100ms, votes: [2, 1, 1, 1, 1]}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced-again, that: "fence_attempts(n1) > 1"}
