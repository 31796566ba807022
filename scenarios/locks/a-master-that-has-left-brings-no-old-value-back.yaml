# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-master-that-has-left-brings-no-old-value-back
summary: n2 leaves, and is suspended before its process ends. The others grant locks without it. When n2 wakes up and joins once more, its values of locks are out of date.
tags: [workload]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

workload:
  - {id: lockers, kind: dlm-locks, until: 6s}

steps:
  - {at: 1s, restart: {node: n2}}
  - {at: 1.1s, id: asleep, suspend: [n2], for: 1s}

expect:
  never:
    - {id: no-other-is-fenced, that: "fenced(n1) or fenced(n3) or fenced(n4)"}
  eventually:
    - {id: nothing-stays-locked, that: "done(asleep) and locks(any) == 0", after: asleep, within: 1m, hold: 2s}
  sometimes:
    - {id: without-n2, that: "up(n2) and locks(any) > 0 and not members == all"}
