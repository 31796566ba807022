# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-cut-off-remote-node-does-not-know-the-members
summary: A remote node keeps its view for some seconds after a split. It does not give that view as the present membership.
tags: [true-conditions]
seeds: 1..50
limit: 30s

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  timing: {consensus: 20s}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 5s, partition: [[n1], [n2], [x1]]}

expect:
  invariants: [default, true-conditions]
  always:
    - {id: keeps-power, that: "powered(x1)"}
  eventually:
    - {id: attaches, that: "quorate(x1)", within: 5s}
  sometimes:
    - {id: outdated, that: "quorate(x1) and not quorate(n1) and not quorate(n2)"}
