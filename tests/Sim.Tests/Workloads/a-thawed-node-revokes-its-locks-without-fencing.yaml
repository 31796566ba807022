# yaml-language-server: $schema=../../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-thawed-node-revokes-its-locks-without-fencing
summary: n1 is frozen and later suspended, in a cluster without fencing. One holder remains each time that it wakes.
tags: [workload]
seeds: 1..20
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  properties: {fencing-enabled: false}

workload:
  - {id: lockers, kind: dlm-locks, clients: 6, keys: 2, think: exp(1s), until: 60s}
  - {id: leaders, kind: state-holder, clients: 4, keys: 2, think: 20s..30s, until: 60s}

steps:
  - {at: 30s, for: 8s, pause: n1}
  - {at: 50s, id: asleep, for: 8s, suspend: n1}

expect:
  always:
    - {id: others-keep-theirs, that: "ousted(n2) == 0"}
  eventually:
    - {id: over, that: "done(asleep) and locks(any) == 0", after: asleep, within: 3m, hold: 2s}
  sometimes:
    - {id: told, that: "ousted(n1) > 0"}
