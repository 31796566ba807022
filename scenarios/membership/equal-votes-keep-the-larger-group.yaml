# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: equal-votes-keep-the-larger-group
summary: A node hears two others too late, one of which has no vote. Either side has the same votes with the fourth node, so the single node is left out.
tags: [gray]
seeds: 1..50
limit: 1m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, n4: {votes: 0}}
  timing: {token: 100ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}

steps:
  - {at: 2s, id: delay, link: {from: [n3, n4], to: n1, latency: 2s}, for: 2s}

expect:
  never:
    - {id: well-node-fenced, that: "fenced(n3) or fenced(n4)"}
  eventually:
    - {id: larger-group, that: "members == [n2, n3, n4]", after: delay, within: 2s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
