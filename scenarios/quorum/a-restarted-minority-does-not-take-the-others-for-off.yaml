# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restarted-minority-does-not-take-the-others-for-off
summary: n3 ignores quorum and has seen the others leave. They return and fence it. After its reboot n3 starts nothing by its old records.
tags: [quorum]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: ignore, dc-deadtime: 2s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, restart: {node: n1, down-for: 15s, join-timeout: 5s}}
  - {at: 8s, restart: {node: n2, down-for: 10s, join-timeout: 5s}}
  - {at: 15s, id: apart, for: 45s, partition: [[n1, n2], [n3]]}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: together, that: "members == all and running(app)", after: apart, within: 70s, hold: 5s}
  sometimes:
    - {id: alone, that: "owner(app) == n3 and not quorate(n3)"}
