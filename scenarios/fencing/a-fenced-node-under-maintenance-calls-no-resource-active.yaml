# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n1 leaves vg alone, and its agent does not notice the loss of the storage.
ocf: 1
name: a-fenced-node-under-maintenance-calls-no-resource-active
summary: A node that has missed the end of a maintenance is fenced from its storage. A query there does not call its resource active.
tags: [true-conditions, fencing]
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {}, n2: {}}
  quorum: {two-node: true}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: vg, agent: "ocf:heartbeat:LVM-activate"}

steps:
  - {at: 0s, for: 6s, maintenance-mode: true}
  - {at: 5s, for: 1ms, leave: n1}
  - {at: 6s, id: split, partition: [[n1], [n2]]}

expect:
  eventually:
    - {id: recovered, that: "active_on(n2, vg) == 1", after: split, within: 30s, hold: 15s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
  always:
    - {id: runs-once, that: "active(vg) <= 1"}
