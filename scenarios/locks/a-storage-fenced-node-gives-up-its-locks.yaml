# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-storage-fenced-node-gives-up-its-locks
summary: n1 is fenced from its storage and keeps running. Its clients lose their locks and leads before others get them.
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
  - {at: 5s, id: cut, for: 20s, drop: {from: n1, to: [n2, n3]}}

expect:
  always:
    - {id: others-keep-theirs, that: "ousted(n2) == 0"}
  eventually:
    - {id: over, that: "done(cut) and locks(any) == 0", after: cut, within: 3m, hold: 2s}
  sometimes:
    - {id: told, that: "ousted(n1) > 0"}
