# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-arbiter-prefers-the-half-that-runs-the-service
summary: The link of a pair breaks. The higher node runs the one service that has a priority, so it gets the vote.
tags: [failover]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    device: {host: arbiter}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}, meta: {priority: 10}}
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
    - {id: mail, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}

steps:
  - {at: 10s..11s, id: split, partition: [[n1], [n2]]}

expect:
  always:
    - {id: serves, that: "owner(vip) == n2", from: split}
  eventually:
    - {id: decided, that: "fenced(n1)", after: split, within: 10s}
  sometimes:
    - {id: alone, that: "members(n2) == n2 and quorate(n2)"}
