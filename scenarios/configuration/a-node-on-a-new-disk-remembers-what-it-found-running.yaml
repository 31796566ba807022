# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-on-a-new-disk-remembers-what-it-found-running
summary: n1 gets a new disk while app runs on, learns of another port for app, and restarts. It still stops the old instance before it is unfenced.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 3s, for: 13s, fail-resource: {id: app, action: stop, node: n1}}
  - {at: 4s, disk: {node: n1, how: replaced, takes: 10s}}
  - {at: 9s, edit: resource update app port=2}
  - {when: "change(n1) == 1", id: restart, kill: {node: n1, down-for: 2s}}

expect:
  always:
    - {id: majority, that: "quorate(n2)", from: restart}
  eventually:
    - {id: once, that: "members == all and active(app) == 1", after: restart, within: 30s, hold: 5s}
  sometimes:
    - {id: changed, that: "change(n1) == 1"}
