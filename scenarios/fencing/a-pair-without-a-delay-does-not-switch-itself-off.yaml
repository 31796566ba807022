# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-pair-without-a-delay-does-not-switch-itself-off
summary: Each node has a management board that acts late, and no delay is set. The first node has a lead, and survives a partition.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: b1, agent: "sim:power-switch", targets: [n1]}, {id: b2, agent: "sim:power-switch", targets: [n2]}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 1s, fail-device: {device: b1, how: late, takes: 2s}}
  - {at: 1s, fail-device: {device: b2, how: late, takes: 2s}}
  - {at: 10s, id: cut, partition: [[n1], [n2]]}

expect:
  always:
    - {id: survives, that: "up(n1)"}
  eventually:
    - {id: decided, that: "down(n2) and running(app)", after: cut, within: 30s, hold: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n2)"}
