# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failed-probe-does-not-displace-a-healthy-instance
summary: A clone has one instance, which is promoted on n3. A probe that fails on n1 is cleaned up there, and the primary stays.
tags: [resources]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Stateful", clone: {promotable: true, clone-max: 1}, prefer: {n3: 1}}

steps:
  - {at: 8s, id: broken, for: 8s, fail-resource: {id: db, action: monitor, node: n1}}
  - {at: 8s, restart: {node: n1, down-for: 1s}}

expect:
  always:
    - {id: stays, that: "primary(db) == n3", from: broken}
  eventually:
    - {id: back, that: "done(broken) and members == all", after: broken, within: 30s, hold: 5s}
  sometimes:
    - {id: away, that: "not up(n1)", from: broken}
