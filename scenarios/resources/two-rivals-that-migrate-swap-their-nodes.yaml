# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: two-rivals-that-migrate-swap-their-nodes
summary: Two machines may migrate, and must not share a node. One is moved to the node of the other, so one of them is stopped and started.
tags: [migration]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {globally-unique: true, clone-max: 4, clone-node-max: 2, promotable: true}}
    - {id: vm1, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, prefer: {n1: 100}}
    - {id: vm2, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}}
  constraints:
    - {colocation: "vm2 with vm1", score: "-INFINITY"}

steps:
  - {at: 10s, id: swap, move: {resource: vm1, to: n2}}

expect:
  never:
    - {id: together, that: "running(vm1) and running(vm2) and owner(vm1) == owner(vm2)"}
  eventually:
    - {id: swapped, that: "owner(vm1) == n2 and owner(vm2) == n1 and stable", after: swap, within: 5s, hold: 10s}
  sometimes:
    - {id: before, that: "owner(vm1) == n1 and owner(vm2) == n2"}
