# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-migrates-back-to-what-it-has-left-behind
summary: The coordinator dies after a live migration and before the stop at its source. The resource is then to go back, so that stop comes first.
tags: [migration, remote]
seeds: 1..50

cluster:
  nodes: {n1: {}, edge: {remote: true}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: vm, agent: "ocf:heartbeat:Dummy", meta: {allow-migrate: true}, prefer: {edge: 100}}

steps:
  - {at: 10s, for: 2s, move: {resource: vm, to: n1}}
  - {when: "active_on(n1, vm) == 1", id: loss, kill: {node: n1, down-for: 3s}}

expect:
  always:
    - {id: both-ends-at-most, that: "active(vm) <= 2"}
  eventually:
    - {id: back, that: "done(loss) and owner(vm) == edge and stable", after: loss, within: 20s, hold: 10s}
  sometimes:
    - {id: arrived, that: "owner(vm) == n1"}
