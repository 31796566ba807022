# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n2 is present, so the operator does not confirm that it is off. It stands down, and so never reports its resources.
ocf: 1
name: a-rolled-back-member-is-fenced-after-a-recovery
summary: A cluster is recovered beside a member whose disk was rolled back. The survivor fences that member, and then serves.
tags: [recovery, disk]
seeds: 1..50
limit: 7m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources: [{id: app, agent: "ocf:heartbeat:Dummy"}]

steps:
  - {at: 5s, disk: {node: n2, how: snapshot}}
  - {at: 6s, kill: {node: n2, down-for: 100ms}}
  - {at: 30s, power-off: n1}
  - {at: 40s, disk: {node: n2, how: rolled-back, takes: 2s}}
  - {at: 120s, id: recovery, recover: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: serves, that: "quorate(n3) and running(app)", after: recovery, within: 40s}
  sometimes:
    - {id: is-fenced, that: "fenced(n2)", from: 120s}
