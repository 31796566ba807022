# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-does-not-fail-over-to-a-node-whose-link-flaps
summary: The link of n1 has come and gone, and then n5 dies. Its resource goes to another node, and stays there when n1 has long been well.
tags: [flapping, crash]
seeds: 1..50
limit: 4m

cluster:
  nodes: {count: 5}
  fencing:
    - {id: board-n1, agent: "sim:power-switch", targets: n1, delay: {n2: 9s, n3: 9s, n4: 9s, n5: 9s}}
    - {id: pdu, agent: "sim:power-switch", targets: [n2, n3, n4, n5]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n5: 100}}

steps:
  - {at: 20s..21s, drop: {from: n1, to: all, both-ways: true}, for: 1500ms}
  - {at: 30s..31s, id: lost, power-off: n5}
  - {at: 100s, power-off: n4}

expect:
  never:
    - {id: on-the-flapping-node, that: "owner(app) == n1", from: lost}
  eventually:
    - {id: failover, that: "running(app) and owner(app) != n5", after: lost, within: 5s, hold: 90s}
  sometimes:
    - {id: could-have-run-it, that: "member(n1) and not member(n5)", from: lost}
