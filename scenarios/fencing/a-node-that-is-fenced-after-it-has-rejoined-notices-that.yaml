# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-fenced-after-it-has-rejoined-notices-that
summary: A slow device cuts the storage of n3 when its daemon is a member again. The node that asked has restarted, and gets no answer. Yet the service is soon back.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 29s, fail-device: {device: san, how: slow, takes: 8s, count: 1}}
  - {at: 30s, kill: {node: n3, down-for: 3s}}
  - {at: 35s, kill: {node: n1, down-for: 10ms}}
  - {when: "members == all and not running(app)", id: cut, heal: all}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "running(app)", after: cut, within: 20s, hold: 10s}
  sometimes:
    - {id: late, that: "done(cut) and fence_attempts(n3) > 0"}
