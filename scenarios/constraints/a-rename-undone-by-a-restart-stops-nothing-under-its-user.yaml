# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-rename-undone-by-a-restart-stops-nothing-under-its-user
summary: A primary is renamed, and gets its id back by a change that restarts the nodes while its probes still run. It is not demoted under its file system.
seeds: 1..50
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:linbit:drbd", params: {drbd_resource: r0}, monitor: 2s, clone: {promotable: true}}
    - {id: fs, agent: "ocf:heartbeat:Filesystem", params: {directory: "/srv"}, monitor: 60s}
  constraints:
    - {colocation: "fs with promoted disk"}
    - {order: "promote disk then fs"}
steps:
  - {at: 5s, for: 30s, fail-resource: {id: disk, node: [n1, n2, n3], how: slow, action: monitor, takes: 8s..12s}}
  - {at: 7s, for: 30s, reconfigure: {rename: disk}}
  - {at: 8s, id: undone, for: 2s..5s, reconfigure: {fencing: [{id: pdu, timeout: 80s}]}}
expect:
  always:
    - {id: once, that: "active(fs) <= 1"}
  eventually:
    - {id: serves, that: "running(fs) and stable", after: undone, within: 90s, hold: 3s}
  sometimes:
    - {id: has-run, that: "running(fs)", until: undone}
