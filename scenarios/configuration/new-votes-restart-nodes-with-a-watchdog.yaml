# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: new-votes-restart-nodes-with-a-watchdog
summary: The leases of a watchdog are granted by the votes with which a life began, so all nodes start again for new votes. The resource goes on.
tags: [configuration, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: watchdog, agent: fence_watchdog, timeout: 12s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 8s, id: in-place, reconfigure: {monitor: 1s}}
  - {at: 15s, id: votes, reconfigure: {votes: [2, 2, 2]}}

expect:
  always:
    - {id: app-goes-on, that: "owner(app) == n3 and not fenced(any)", from: in-place}
    - {id: no-restart-yet, that: "ousted(all) == 0", until: votes}
  eventually:
    - {id: restarted, that: "ousted(n1) > 0 and change(all) == 6 and stable", after: votes, within: 5s, hold: 15s}
  sometimes:
    - {id: first-change, that: "change(all) == 3"}
