# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: new-votes-with-a-watchdog-let-a-long-start-end
summary: A service needs a minute to start. The votes change meanwhile, and the start is not begun anew.
tags: [configuration, watchdog]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: watchdog, agent: fence_watchdog, timeout: 30s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", start-timeout: 3m}

agents: [{agent: "ocf:heartbeat:Dummy", start: 60s}]

steps:
  - {at: 40s, reconfigure: {votes: [2, 2, 2]}}

expect:
  always:
    - {id: no-fencing, that: "not fenced(any)"}
  eventually:
    - {id: started, that: "running(app)", within: 70s, hold: 10s}
  sometimes:
    - {id: changed-while-starting, that: "change(all) == 3 and not running(app)"}
