# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: disarmed-watchdogs-outlast-the-reboot-of-a-switch
summary: All links are down for longer than the watchdogs allow, and no node is reset. Armed again, the watchdogs fence as before.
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
  - {at: 5s, for: 70s, edit: "property set fencing-disarmed=true"}
  - {at: 15s, id: work, for: 50s, unplug: all}
  - {at: 90s, id: lost, unplug: n1}

expect:
  always:
    - {id: undisturbed, that: "owner(web) == n1 and up(n2)", from: work, until: lost}
  eventually:
    - {id: armed-again, that: "running(web) and owner(web) != n1", after: lost, within: 60s, hold: 5s}
  sometimes:
    - {id: apart, that: "members != all", from: work, until: lost}
