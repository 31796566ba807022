# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-misses-the-arming-does-not-count-as-reset
summary: A node loses its links just as fencing is armed again. Its watchdog may still be stopped, so its service must not start elsewhere.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 24s}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, for: 15s, edit: "property set fencing-disarmed=true"}
  - {at: 19900ms..20500ms, id: cut, for: 60s, unplug: n1}

expect:
  always:
    - {id: runs-once, that: "active(web) <= 1"}
  eventually:
    - {id: back, that: "members == all and running(web)", after: cut, within: 2m, hold: 70s}
  sometimes:
    - {id: apart, that: "running(web) and not quorate(n1)", from: cut}
