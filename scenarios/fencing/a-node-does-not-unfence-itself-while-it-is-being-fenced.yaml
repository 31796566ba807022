# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-does-not-unfence-itself-while-it-is-being-fenced
summary: An isolated node restarts and finds itself fenced. It stays so while it has no quorum, and unfences itself once it has joined again.
tags: [fencing, unfencing]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: san, agent: "sim:storage", off-takes: 5s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 5s, id: split, for: 25s, partition: [[n1, n2], [n3]]}
  - {when: "not has_storage(n3)", kill: {node: n3, down-for: 1s}}

expect:
  always:
    - {id: stays-fenced, that: "done(split) or owner(app) == n3 or not running(app) or not has_storage(n3)", from: split}
    - {id: once, that: "fence_attempts(n3) < 2"}
  eventually:
    - {id: back, that: "done(split) and has_storage(n3) and owner(app) == n3", after: split, within: 35s, hold: 5s}
  sometimes:
    - {id: waits, that: "up(n3) and not has_storage(n3) and running(app)"}
