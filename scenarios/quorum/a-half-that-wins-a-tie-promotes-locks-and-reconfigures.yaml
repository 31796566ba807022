# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-half-that-wins-a-tie-promotes-locks-and-reconfigures
summary: Four nodes split evenly. The half with the highest node fences the other, promotes the database, grants locks and commits a change.
tags: [quorum]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2, n3, n4]
  quorum: {auto-tie-breaker: true, auto-tie-breaker-node: highest}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}, prefer: {n1: 10}}

workload:
  - {id: registers, kind: state-register, clients: 4, keys: 2, rate: 2/s, from: 5s, until: 40s}
  - {id: lockers, kind: dlm-locks, clients: 4, rate: 4/s, from: 25s, until: 40s}

steps:
  - {at: 15s..16s, id: split, partition: [[n1, n2], [n3, n4]]}
  - {at: 30s, id: change, reconfigure: {monitor: 1s}}

expect:
  always:
    - {id: wins, that: "quorate(n3) and quorate(n4)", from: split}
  eventually:
    - {id: promotes, that: "primary(db) == n3 or primary(db) == n4", after: split, within: 15s}
    - {id: changes, that: "change(n3) == 1 and change(n4) == 1", after: change, within: 15s}
    - {id: locks, that: "grants(n3) > 0", after: change, within: 15s}
  sometimes:
    - {id: fenced, that: "fenced(n1) and fenced(n2)"}
  history:
    - {id: no-write-lost, workload: registers, check: linearizable, per: key}
