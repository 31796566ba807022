# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the device hangs, so n1 cannot learn that it is fenced and keeps reporting its resource as started.
# Only n1 and the node that asked warn of it.
ocf: 1
name: a-member-is-ok-while-another-has-lost-its-storage
summary: A node returns just as it is fenced from its storage, and then the device hangs. Its resource is down, but the third node says OK.
tags: [no-false-ok, fencing]
seeds: 1..50
limit: 1m
outcome: fail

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
  - {at: 11s, id: hang, fail-device: {device: san, how: hang, count: 2}}

expect:
  eventually:
    - {id: runs, that: "active(g1) == 1", after: hang, within: 40s, hold: 5s}
  sometimes:
    - {id: ran, that: "active(g1) == 1"}
  always:
    - {id: runs-once, that: "active(g1) <= 1"}
