# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stalled-disk-delays-no-revocation
summary: The disk of n1 stalls, and n1 is fenced from its storage. Its clients are told of their loss without a write.
tags: [workload]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: fence_scsi}

workload:
  - {id: lockers, kind: dlm-locks, clients: 6, keys: 2, think: exp(1s), until: 40s}
  - {id: leaders, kind: state-holder, clients: 6, keys: 2, think: exp(3s), until: 40s}

steps:
  - {at: 4s, for: 20s, disk: {node: n1, how: stall}}
  - {at: 5s, id: cut, for: 20s, drop: {from: n1, to: [n2, n3]}}

expect:
  always:
    - {id: others-keep-theirs, that: "ousted(n2) == 0"}
  eventually:
    - {id: over, that: "done(cut) and locks(any) == 0", after: cut, within: 3m, hold: 2s}
  sometimes:
    - {id: told, that: "ousted(n1) > 0"}
