# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-returning-node-ends-the-need-to-leave-with-the-quorum
summary: With watchdogs n1 leaves while n2 boots. n2 joins before n1 has gone, and must not be sent away with its service.
seeds: 1..50
limit: 6m
cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: dog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:mysql", prefer: {n3: 100}}
agents:
  - {agent: "ocf:heartbeat:mysql", start: 3s, stop: 15s}
steps:
  - {at: 10s, restart: {node: n2, down-for: 15s}}
  - {at: 20s, id: second, for: 80s, leave: n1}
expect:
  always:
    - {id: stays, that: "up(n2)", from: 30s}
  eventually:
    - {id: serves, that: "down(n1) and running(app)", after: second, within: 60s}
  sometimes:
    - {id: meets, that: "members == all", from: 25s}
