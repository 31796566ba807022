# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-suspected-migration-keeps-no-node-from-unfencing
summary: A storage-fenced node on a new disk cannot know whether a migration is on its way, and restarts before all are ruled out. It still unfences itself, and takes over from its peer.
tags: [fencing, unfencing, two-node]
seeds: 1..50
limit: 6m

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
    - {id: recovered, that: "has_storage(n2) and owner(app) == n2", after: loss, within: 1m}
  sometimes:
    - {id: member-without-storage, that: "member(n2) and not has_storage(n2)"}
