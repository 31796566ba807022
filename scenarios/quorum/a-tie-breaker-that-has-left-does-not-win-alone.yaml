# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-tie-breaker-that-has-left-does-not-win-alone
summary: The only named tie-breaker leaves over a lossy link, and returns behind a broken one. Its peer keeps the vote until they meet.
tags: [operator]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum:
    auto-tie-breaker: true
    auto-tie-breaker-node: n1
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}

steps:
  - {at: 10s, for: 3s, link: {from: n1, loss: 10%}}
  - {at: 10s, id: reboot, restart: {node: n1, down-for: 15s}}
  - {at: 20s, id: split, for: 30s, partition: [[n1], [n2]]}

expect:
  always:
    - {id: serves, that: "owner(vip) == n2", from: reboot}
    - {id: waits, that: "not quorate(n1)", from: split, until: 49s}
  eventually:
    - {id: joined, that: "done(split) and members == all", after: split, within: 45s}
  sometimes:
    - {id: apart, that: "up(n1) and members(n1) == n1", from: split}
