# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: no-vote-is-handed-to-a-node-that-has-just-died
summary: A node leaves, and its peer dies just before the handover. The node stores none, so the arbiter votes for it when it returns.
tags: [operator, failover]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}

steps:
  - {at: 10s, restart: {node: n1, down-for: 10s}}
  - {at: 10500ms..10990ms, id: lost, power-off: n2}

expect:
  always:
    - {id: once, that: "active(vip) <= 1"}
  eventually:
    - {id: recovered, that: "owner(vip) == n1", after: lost, within: 60s}
  sometimes:
    - {id: left, that: "not up(any)", from: lost}
