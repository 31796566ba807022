# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-late-lease-for-a-replaced-disk-blames-no-peer
summary: A node gets a new disk while its peer is frozen, and reuses the id of their view. The peer's late grant of a lease is outdated, and no misbehaviour.
tags: [fencing]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  timing: {token: 5s}
  fencing: [{id: pill, agent: fence_poison_pill}]

steps:
  - {at: 2s, id: freeze, for: 10s, pause: n2}
  - {at: 7s, disk: {node: n1, how: replaced}}

expect:
  always:
    - {id: needs-both, that: "not quorate(n1) or up(n2)"}
  eventually:
    - {id: whole, that: "done(freeze) and members == all", after: freeze, within: 2m}
  sometimes:
    - {id: alone, that: "not quorate(n1)", from: 5s}
