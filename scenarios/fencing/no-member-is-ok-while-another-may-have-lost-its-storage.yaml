# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# While the device hangs, n1 cannot learn that it is fenced, and keeps reporting its resource as started.
ocf: 1
name: no-member-is-ok-while-another-may-have-lost-its-storage
summary: A node returns just as it is fenced from its storage, and then the device hangs. Its resource is down, and no node says OK.
tags: [no-false-ok, fencing]
seeds: 1..50
limit: 8m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}}
  fencing:
    - {id: san, agent: fence_scsi}
  resources:
    - {id: g1, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, for: 8s, maintenance-mode: true}
  - {at: 5s, restart: {node: n1, down-for: 6s}}
  - {at: 10s, restart: {node: n2}}
  - {at: 11s, id: hang, fail-device: {device: san, how: hang}, for: 30s}

expect:
  eventually:
    - {id: runs, that: "active(g1) == 1", after: hang, within: 4m, hold: 20s}
  sometimes:
    - {id: ran, that: "active(g1) == 1"}
  always:
    - {id: runs-once, that: "active(g1) <= 1"}
