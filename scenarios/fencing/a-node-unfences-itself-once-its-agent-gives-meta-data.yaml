# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-unfences-itself-once-its-agent-gives-meta-data
summary: At the first start the fence agent hangs, so the nodes take it for a power switch. When it answers they restart, and get their storage.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: data, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, id: silent, for: 20s, fail-device: {device: lun, how: no-meta-data, takes: 0s..2s}}

expect:
  never:
    - {id: unfenced-early, that: "has_storage(n1)", during: silent}
  eventually:
    - {id: runs, that: "running(data) and has_storage(n1) and has_storage(n2) and has_storage(n3)", after: silent, within: 30s}
  sometimes:
    - {id: without-storage, that: "member(n1) and not has_storage(n1)", from: 15s}
