# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-leave-that-ends-quorum-resets-no-node
summary: Two of three nodes with a watchdog leave, one after the other. The third stops its slow service first, and then waits for them without a reset.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}

agents: [{agent: "ocf:heartbeat:Dummy", stop: 10s}]

steps:
  - {at: 10s, for: 80s, leave: n1}
  - {at: 20s, id: second, for: 70s, leave: n2}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
  sometimes:
    - {id: waits, that: "up(n3) and not up(n2) and active(app) == 0", from: 60s}
  eventually:
    - {id: back, that: "done(second) and running(app)", after: second, within: 2m, hold: 5s}
