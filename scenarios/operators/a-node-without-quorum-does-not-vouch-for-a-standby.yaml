# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-quorum-does-not-vouch-for-a-standby
summary: A node returns alone with a rolled-back disk, which still has its standby. It knows its peer to be off, yet cannot know that its decisions are current.
tags: [operator]
seeds: 1..50

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]

steps:
  - {at: 2s, standby: n2}
  - {at: 4s, for: 4s, cluster-stop: n2}
  - {at: 9.1s, disk: {node: n2, how: snapshot}}
  - {at: 15s, unstandby: n2}
  - {at: 25s, power-off: n1}
  - {at: 25s, id: rollback, disk: {node: n2, how: rolled-back}}

expect:
  always:
    - {id: lacks-quorum, that: "not quorate(n2)", from: 26s}
  eventually:
    - {id: returns, that: "up(n2)", after: rollback, within: 30s}
  sometimes:
    - {id: rests, that: "standby(n2)"}
