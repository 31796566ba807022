# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-unfences-itself-after-an-edit
summary: A node starts late, and a slow device lets it in only after an edit of the configuration. The device still unfences, so the node takes over when its peer fails.
tags: [unfencing, reconfigure, two-node]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  timing: {token: 2s, join: 250ms}
  fencing:
    - {id: lun, agent: "sim:unfencing", delay: {n2: 6s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 5s}

steps:
  - {at: 0s, power-off: n1}
  - {at: 12s, edit: "property set batch-limit=2"}
  - {at: 13s, fail-device: {device: lun, how: late, takes: 1.5s}, for: 12s}
  - {at: 14s, power-on: n1}
  - {at: 44s, id: loss, power-off: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: takes-over, that: "active_on(n1, app) == 1", after: loss, within: 30s}
  sometimes:
    - {id: edited, that: "change(n1) == 1"}
