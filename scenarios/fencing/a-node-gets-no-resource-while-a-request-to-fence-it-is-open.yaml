# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-gets-no-resource-while-a-request-to-fence-it-is-open
summary: n3 rejoins while a slow device has yet to cut its storage. The service moves there only after that.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: san, agent: fence_scsi}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 9s, fail-device: {device: san, how: slow, takes: 12s, count: 1}}
  - {at: 10s, kill: {node: n3, down-for: 3s}}
  - {at: 16s, id: emptied, for: 60s, standby: n1}
  - {at: 15s, for: 60s, standby: n2}

expect:
  always:
    - {id: not-yet, that: "not running(app) or owner(app) != n3", until: 22s}
  eventually:
    - {id: moves, that: "running(app) and owner(app) == n3", after: emptied, within: 40s}
  sometimes:
    - {id: rejoined, that: "members == all and fence_attempts(n3) > 0", until: 20s}
