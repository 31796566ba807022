# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-stalled-disk-does-not-hide-a-lost-carrier
summary: A node of a pair is rejoining when its disk stalls and its cable is pulled again. It must notice the lost carrier at once, and not fence its healthy peer.
tags: [fencing]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 5s, for: 4s, unplug: n1}
  - {at: 10s, for: 2s, disk: {node: n1, how: stall}}
  - {at: 11s, id: second, unplug: n1}

expect:
  always: [{id: peer-lives, that: "not fenced(n2)"}]
  eventually: [{id: serves, that: "quorate(n2)", after: second, within: 30s, hold: 5s}]
  sometimes: [{id: loses-the-race, that: "fenced(n1)"}]
