# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-reverted-node-gets-no-vote-after-its-handover
summary: A node leaves, is reverted to a snapshot that lacks its handover, and starts behind a broken link. The arbiter knows that its peer has gone on.
tags: [operator, disk]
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
  - {at: 5s, disk: {node: n1, how: snapshot}}
  - {at: 10s, id: left, restart: {node: n1, down-for: 8s}}
  - {at: 15s, id: split, for: 40s, partition: [[n1], [n2]]}
  - {at: 20s, disk: {node: n1, how: rolled-back, takes: 2s}}

expect:
  always:
    - {id: serves, that: "owner(vip) == n2", from: left}
    - {id: waits, that: "not quorate(n1)", from: split, until: 54s}
  eventually:
    - {id: joined, that: "done(split) and members == all", after: split, within: 60s}
  sometimes:
    - {id: apart, that: "up(n1) and members(n1) == n1", from: 30s}
