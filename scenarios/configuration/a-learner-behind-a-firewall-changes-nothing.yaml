# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-learner-behind-a-firewall-changes-nothing
summary: A pair invites a node that receives nothing from n2. It is neither added nor fenced, and the pair still recovers and fails over.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n1: 100}}

steps:
  - {at: 0s, reconfigure: {without: [n3], two-node: true}}
  - {at: 1s, drop: {from: n2, to: n3}}
  - {at: 5s, id: add, add-node: n3}
  - {at: 7s, id: death, fail-resource: {id: web, how: die}}
  - {at: 45s, id: loss, power-off: n1}

expect:
  always:
    - {id: unchanged, that: "change(n2) == 1 and not fenced(n3) and active_on(n3, web) == 0", from: add}
  eventually:
    - {id: recovered, that: "running(web)", after: death, within: 5s, hold: 5s}
    - {id: failover, that: "owner(web) == n2", after: loss, within: 30s, hold: 5s}
  sometimes:
    - {id: learns, that: "up(n3) and not quorate(n3)", from: add}
