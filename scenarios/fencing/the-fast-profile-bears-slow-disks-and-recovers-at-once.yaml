# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-fast-profile-bears-slow-disks-and-recovers-at-once
summary: With a token of 250 ms all disks take several tokens for a write, and no node is fenced. A later power loss is recovered within a second.
tags: [fencing, disk]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 250ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 50ms}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 3s, disk: {node: all, how: slow, takes: 100ms..1s}, for: 20s}
  - {at: 40s, id: loss, power-off: n3}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
    - {id: none-fenced-early, that: "fenced(any) implies down(n3)"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 1s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
