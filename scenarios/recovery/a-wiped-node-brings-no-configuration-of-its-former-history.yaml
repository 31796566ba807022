# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-wiped-node-brings-no-configuration-of-its-former-history
summary: The cluster is recovered on n1 and changed there, and later on n2. n1 is wiped and keeps its cluster file, in which n2 has no vote. It takes the configuration of n2, whose number is lower.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: [n2, n3]}
  - {at: 20s, recover: n1}
  - {at: 30s, reconfigure: {votes: [1, 0, 0], monitor: 7s}}
  - {at: 40s, power-off: n1}
  - {at: 41s, power-on: n2}
  - {at: 60s, recover: n2}
  - {at: 70s, id: back, power-on: n1}
  - {at: 100s, id: wiped, disk: {node: [n1, n3], how: replaced}}

expect:
  always:
    - {id: the-live-side-stays, that: "quorate(n2) and change(n2) == 1000", from: back}
  eventually:
    - {id: whole, that: "members == all and change(n1) == 1000", after: wiped, within: 30s, hold: 10s}
  sometimes:
    - {id: ahead, that: "change(n1) == 1001", from: back, until: wiped}
