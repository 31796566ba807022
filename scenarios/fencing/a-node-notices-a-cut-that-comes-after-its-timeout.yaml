# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-notices-a-cut-that-comes-after-its-timeout
summary: A device cuts the storage of n3 long after its timeout, when the node is a member again. The service is soon back.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi, timeout: 10s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 9s, fail-device: {device: san, how: late, takes: 30s..55s, count: 1}}
  - {at: 10s, kill: {node: n3, down-for: 3s}}
  - {when: "members == all and not running(app)", from: 30s, id: cut, heal: all}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "running(app)", after: cut, within: 15s, hold: 10s}
  sometimes:
    - {id: late, that: "done(cut)"}
