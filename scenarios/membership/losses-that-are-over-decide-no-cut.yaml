# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: losses-that-are-over-decide-no-cut
summary: The coordinator misses many packets for a while, and is well again when one of its links is cut. The younger end is left out, as usual.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {count: 4}
  timing: {token: 300ms}
  fencing: [{id: pdu, agent: "sim:power-switch", targets: all}]

steps:
  - {at: 3s, link: {from: all, to: n1, loss: 15%}, for: 4s}
  - {at: 14s, id: cut, drop: {from: n1, to: n2, both-ways: true}, for: 8s}

expect:
  never: [{id: coordinator-fenced, that: "fenced(n1)"}]
  eventually: [{id: settled, that: "fenced(n2)", after: cut, within: 7s}]
  sometimes: [{id: together, that: "members == all", from: cut}]
