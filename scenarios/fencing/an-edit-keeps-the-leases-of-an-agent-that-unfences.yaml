# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-edit-keeps-the-leases-of-an-agent-that-unfences
summary: A node is fenced by a device whose agent asks for unfencing, and runs on. An edit of the cluster file does not end the wait for the leases of its clients.
tags: [fencing, reconfigure]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: judge}}
  timing: {token: 2s}
  fencing:
    - {id: lun, agent: "sim:unfencing"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

workload:
  - {id: leaders, kind: state-holder, think: 5s..15s, until: 30s}

steps:
  - {at: 6s, id: split, partition: [[n2], [n1]], for: 20s}
  - {at: 9900ms, edit: "resource update app port=2"}

expect:
  always:
    - {id: keeps-power, that: "powered(n2)"}
  eventually:
    - {id: rejoined, that: "members == all", after: split, within: 60s}
  sometimes:
    - {id: fenced, that: "not has_storage(n2)", from: split}
