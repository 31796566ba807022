# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: watchdog-nodes-detach-one-by-one-in-maintenance-mode
summary: In maintenance mode all daemons are stopped, one after another, and started again. No watchdog resets a node, not even the one without quorum.
tags: [operator]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n3: 10}}
    - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 2s, prefer: {n2: 10}}

steps:
  - {at: 10s, id: hands-off, for: 120s, maintenance-mode: true}
  - {at: 15s, for: 85s, leave: n1}
  - {at: 25s, for: 75s, leave: n2}
  - {at: 50s, for: 30s, leave: n3}

expect:
  always:
    - {id: not-fenced, that: "not fenced(any)"}
    - {id: left-alone, that: "owner(app) == n3 and owner(web) == n2", from: hands-off}
  sometimes:
    - {id: all-away, that: "not up(any)", from: hands-off}
  eventually:
    - {id: adopted, that: "done(hands-off) and members == all", after: hands-off, within: 130s, hold: 10s}
