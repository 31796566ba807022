# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-primary-that-restarts-is-not-replaced-for-a-moment
summary: The primary of a clone with notifications fails once, on the best node. Its file system must not move away and back.
tags: [placement]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: disk, agent: "ocf:heartbeat:Stateful", monitor: 1s, clone: {promotable: true, notify: true}}
    - {id: fs, agent: "ocf:heartbeat:Dummy", prefer: {n1: 2000}}
  constraints:
    - {order: "promote disk then start fs"}
    - {colocation: "fs with promoted disk"}

steps:
  - {at: 10s, id: failure, fail-resource: {id: disk, node: n1, action: monitor, count: 1}}

expect:
  never:
    - {id: replaced, that: "done(failure) and promoted(disk) == 1 and primary(disk) != n1"}
  eventually:
    - {id: recovered, that: "failcount(disk) == 1 and owner(fs) == n1", after: failure, within: 15s, hold: 5s}
  sometimes:
    - {id: restarted, that: "done(failure) and active(disk) == 2"}
