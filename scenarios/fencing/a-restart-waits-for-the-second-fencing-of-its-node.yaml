# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-restart-waits-for-the-second-fencing-of-its-node
summary: A restarting node is reset by its watchdog, boots, and is then switched off. The operator does not switch it on while the device confirms that.
tags: [fencing]
seeds: 1..100
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
    - {id: spare, agent: "sim:power-switch", status-takes: 3s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, kill: n3}
  - {at: 15.7s, id: restart, restart: {node: n3, down-for: 0s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: back, that: "members == all and running(app)", after: restart, within: 100s}
  sometimes:
    - {id: fenced-again, that: "fence_attempts(n3) > 1"}
