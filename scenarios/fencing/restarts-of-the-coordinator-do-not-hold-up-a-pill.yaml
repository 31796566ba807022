# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: restarts-of-the-coordinator-do-not-hold-up-a-pill
summary: A node dies while the coordinator restarts every 25 s. The others recover the service in time.
tags: [fencing, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3, n4, n5]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 10}}

steps:
  - {at: 20s, id: loss, power-off: n3}
  - {at: 33s, every: 25s, times: 5, restart: dc}

expect:
  always:
    - {id: one-app, that: "active(app) <= 1"}
  eventually:
    - {id: recovered, that: "running(app) and owner(app) != n3", after: loss, within: 42s}
  sometimes:
    - {id: restart-in-the-wait, that: "not up(n1) and active(app) == 0", from: 30s}
