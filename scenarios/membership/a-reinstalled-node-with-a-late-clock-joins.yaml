# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reinstalled-node-with-a-late-clock-joins
summary: The cluster is stopped, and n3 is reinstalled with a clock that is two hours behind. Its peers report a higher incarnation from their disks, and it joins.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s, config: {disable: app}}
  - {at: 15s, clock-jump: {node: n3, by: "-2h"}}
  - {at: 20s, kill: {node: [n1, n2], down-for: 1s}}
  - {at: 20s, id: new, disk: {node: n3, how: reinstalled, takes: 1s}}
  - {at: 40s, id: wanted, config: {enable: app}}
  - {at: 50s, id: lost, power-off: n1}

expect:
  never: [{id: harmed, that: "fenced(n1) or fenced(n2)", until: lost}]
  eventually:
    - {id: joined, that: "members == all and quorate(n3)", after: new, within: 15s, hold: 5s}
    - {id: votes, that: "running(app) and quorate(n3)", after: lost, within: 15s, hold: 5s}
  sometimes:
    - {id: two-left, that: "members(n3) == [n2, n3]", from: lost}
