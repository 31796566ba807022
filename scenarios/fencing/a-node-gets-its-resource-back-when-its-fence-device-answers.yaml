# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-gets-its-resource-back-when-its-fence-device-answers
summary: A restarted node asks whether it has its storage, and the question hangs long after the device has recovered. Its resource returns only then, which is no needless stop.
tags: [fencing]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 300ms}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: INFINITY}}

steps:
  - {at: 4s, fail-device: {device: lun, how: hang}, for: 20s}
  - {at: 5s, restart: {node: n2, down-for: 2s}}
  - {at: 100s, id: end, power-on: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "owner(app) == n2", after: end, within: 30s}
  sometimes:
    - {id: away, that: "owner(app) != n2", from: 60s}
