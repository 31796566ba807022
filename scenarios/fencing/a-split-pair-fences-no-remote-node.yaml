# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-split-pair-fences-no-remote-node
summary: Both halves of a pair reach a remote node, which attaches to one of them. The winner takes it over and does not fence it.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  timing: {token: 300ms, consensus: 900ms, join: 10ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 1s..3s, delay: {n2: 4s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 5s..6s, id: split, partition: [[n1, x1], [n2, x1]]}

expect:
  never:
    - {id: remote-fenced, that: "fenced(x1)"}
  eventually:
    - {id: goes-on, that: "fenced(any) and quorate(x1) and owner(app) == x1", after: split, within: 20s, hold: 10s}
  sometimes:
    - {id: both-quorate, that: "quorate(n1) and quorate(n2) and members != all", from: split}
