# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-old-copy-on-a-fenced-node-does-not-stop-its-successor
summary: A storage-fenced node wakes up, joins and reports its old copy. That report does not count, so the recovered service goes on in spite of stop_only.
tags: [fencing, unfencing, multiple-active]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 3s}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {multiple-active: stop_only, resource-stickiness: 200}, prefer: {n1: 100}}

steps:
  - {at: 5s, suspend: n1, for: 20s}
  # The latency keeps the fenced node in the view until its report has arrived.
  - {at: 20s, id: slow, link: {latency: 50ms}, for: 20s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
    - {id: goes-on, that: "running(app) and owner(app) != n1", from: slow}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: recovered, that: "running(app) and not has_storage(n1)"}
