# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-leave-under-lms-while-the-arbiter-is-down
summary: With the algorithm lms each loss needs the arbiter, but a clean leave does not. Two of three nodes leave while it is down.
tags: [operator]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  quorum:
    device: {host: arbiter, algorithm: lms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 8s, for: 50s, fail-witness: {how: down}}
  - {at: 10s, id: first, restart: {node: n1, down-for: 25s}}
  - {at: 10s..14s, restart: {node: n2, down-for: 15s}}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: serves, that: "owner(vip) == n3", from: first}
  eventually:
    - {id: back, that: "done(first) and members == all", after: first, within: 45s}
  sometimes:
    - {id: alone, that: "members(n3) == n3 and quorate(n3)", from: first}
