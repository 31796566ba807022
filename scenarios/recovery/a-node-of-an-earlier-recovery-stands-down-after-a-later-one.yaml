# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-of-an-earlier-recovery-stands-down-after-a-later-one
summary: The cluster is recovered on n3, which then dies, and is recovered again on n1. When n3 returns it stands down, also while n1 restarts.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 10s, power-off: n1}
  - {at: 40s, power-off: n2}
  - {at: 50s, recover: n3}
  - {at: 80s, power-off: n3}
  - {at: 85s, power-on: n1}
  - {at: 110s, id: second, recover: n1}
  - {at: 140s, id: back, power-on: n3}
  - {at: 170s, kill: {node: n1, down-for: 10s}}
  - {at: 220s, id: wiped, disk: {node: [n2, n3], how: replaced}}

expect:
  always:
    - {id: the-live-node-stays, that: "owner(app) == n1", from: back}
  never:
    - {id: the-former-survivor-serves, that: "quorate(n3)", from: back, until: wiped}
  sometimes:
    - {id: returned, that: "up(n3)", from: back, until: wiped}
  eventually:
    - {id: whole, that: "members == all", after: wiped, within: 30s}
