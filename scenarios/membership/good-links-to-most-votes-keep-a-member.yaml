# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: good-links-to-most-votes-keep-a-member
summary: The clocks of three nodes stand still, so their heartbeats are rare. The two others have most votes, and neither takes itself for the lossy one.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {votes: 2}, n5: {votes: 0}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 5s, id: freeze, clock-freeze: [n2, n3, n5], for: 2s}

expect:
  always:
    - {id: well-nodes-stay, that: "quorate(n1) and quorate(n4)", from: 3s}
  eventually:
    - {id: calm, that: "done(freeze) and stable", after: freeze, within: 20s, hold: 3s}
  sometimes:
    - {id: left-out, that: "not member(n2)", from: freeze}
