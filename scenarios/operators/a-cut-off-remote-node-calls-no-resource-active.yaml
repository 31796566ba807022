# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cut-off-remote-node-calls-no-resource-active
summary: A remote node restarts without contact, and is fenced from the network. It does not claim that its resource is active.
tags: [true-conditions, fencing]
seeds: 78000630..78000679
limit: 20s

cluster:
  nodes: {n1: {}, x1: {remote: true}}
  timing: {token: 2s}
  fencing:
    - {id: port, agent: fence_ifmib}
  resources:
    - {id: db, agent: "ocf:heartbeat:pgsql", clone: {}}

steps:
  - {at: 1500ms, partition: [[n1], [x1]]}
  - {at: 2s, disk: {node: x1, how: replaced, takes: 2s}}

expect:
  invariants: [default, true-conditions]
  always:
    - {id: member-stays, that: "powered(n1)"}
  eventually:
    - {id: forms, that: "quorate(n1)", within: 10s}
  sometimes:
    - {id: cut, that: "fenced(x1) and up(x1)"}
