# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: nodes-that-lose-quorum-switch-themselves-off
summary: With the policy fence nodes outlast a short loss of quorum, and switch themselves off after a long one. A node that boots alone stays on.
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  properties: {no-quorum-policy: fence}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 500ms..1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 20s, for: 2s, partition: [[n1], [n2], [n3]]}
  - {at: 50s, id: cut, for: 20s, partition: [[n1], [n2], [n3]]}
  - {at: 75s, id: alone, power-on: n1}
  - {at: 100s, id: together, power-on: [n2, n3]}

expect:
  always:
    - {id: outlasts, that: "powered(n1) and powered(n2) and powered(n3)", from: 10s, until: cut}
  eventually:
    - {id: all-off, that: "not powered(n1) and not powered(n2) and not powered(n3)", after: cut, within: 12s}
    - {id: stays-on, that: "powered(n1)", after: alone, within: 1s, hold: 30s}
    - {id: back, that: "running(app)", after: together, within: 60s}
  sometimes:
    - {id: short-loss, that: "not quorate(n1)", from: 20s, until: cut}
