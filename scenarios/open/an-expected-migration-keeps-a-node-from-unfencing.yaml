# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-expected-migration-keeps-a-node-from-unfencing
summary: A storage-fenced node of a pair expects a migration that never comes, and so does not unfence itself. When its peer is lost it fences nothing, and the service stays down.
tags: [converges, two-node, storage-fencing]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  timing: {token: 2s, fast-detection: true}
  fencing:
    - {id: san, agent: fence_scsi, delay: {n1: 6s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}}
    - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, avoid: {n2: INFINITY}}

steps:
  - {at: 2s, disk: {node: n2, how: replaced}}
  - {at: 2s, unplug: n2, for: 20s}
  - {at: 20s, drop: {from: n1, to: x1}, for: 10s}
  - {at: 30s, id: loss, power-off: n1}

expect:
  always:
    - {id: at-most-both-ends-of-a-migration, that: "active(app) <= 2"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: survivor-without-storage, that: "quorate(n2) and not has_storage(n2)", from: loss}
