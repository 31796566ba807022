# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-old-copy-on-a-fenced-node-stops-its-successor
summary: A storage-fenced node wakes up and reports its old copy. The cluster takes the resource for active twice, and with stop_only the service stays down until a cleanup.
tags: [converges, storage-fencing, multiple-active]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {multiple-active: stop_only}, prefer: {n1: 100}}

steps:
  - {at: 5s, suspend: n1, for: 20s}
  # The latency keeps the fenced node in the view until its report has arrived.
  - {at: 20s, link: {latency: 50ms}, for: 20s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: recovered, that: "running(app) and not has_storage(n1)"}
