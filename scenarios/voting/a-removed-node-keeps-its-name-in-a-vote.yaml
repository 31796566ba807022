# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-removed-node-keeps-its-name-in-a-vote
summary: A node is removed during votes that count its lost voters. The members apply the removal at different times, and all their clients get the same results.
tags: [voting, configuration, workload]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4]
  timing: {token: 500ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}

workload:
  - {id: voters, kind: voters, clients: 24, keys: 4, think: exp(300ms), from: 1s, until: 8s}

steps:
  - {at: 3s..4s, id: removal, reconfigure: {without: [n4]}}

expect:
  never:
    - {id: no-fencing, that: "fenced(any)"}
  eventually:
    - {id: removed, that: "change(n1) == 1 and change(n2) == 1 and change(n3) == 1", after: removal, within: 30s, hold: 10s}
  sometimes:
    - {id: at-different-times, that: "change(n1) != change(n3)"}
