# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-probe-keeps-no-node-from-unfencing
summary: The probe of an unmanaged resource fails on a storage-fenced node after its boot. The node probes again, and unfences itself once the resource is found stopped.
tags: [fencing, unfencing, unmanaged]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}
    - {id: other, agent: "ocf:heartbeat:Dummy", meta: {is-managed: false}}

steps:
  - {at: 3s, id: crash, crash: {node: n1, down-for: 3s}}
  - {at: 3s, fail-resource: {id: other, node: n1, action: monitor}, for: 30s}

expect:
  always:
    - {id: unmanaged-stays-stopped, that: "active(other) == 0"}
  eventually:
    - {id: starts, that: "active(app) == 2", within: 10s}
    - {id: back, that: "done(crash) and active(app) == 2", after: crash, within: 1m, hold: 5s}
  sometimes:
    - {id: back-without-storage, that: "member(n1) and not has_storage(n1)", from: crash}
