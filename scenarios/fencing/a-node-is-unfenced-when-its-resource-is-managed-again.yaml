# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-is-unfenced-when-its-resource-is-managed-again
summary: A fenced node returns with a failed unmanaged resource. Once that is managed again, the node stops it and is unfenced.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: "sim:storage"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor-timeout: 2s, clone: {}}

steps:
  - {at: 5s, unmanage: app}
  - {at: 10s, kill: {node: n1, down-for: 10s}}
  - {at: 15s, for: 15s, fail-resource: {id: app, node: n1, action: monitor, how: slow, takes: 3s}}
  - {at: 40s, id: managed, manage: app}

expect:
  always:
    - {id: no-loop, that: "fence_attempts(all) < 3"}
  eventually:
    - {id: back, that: "active(app) == 3 and not fenced(n1)", after: managed, within: 1m, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
