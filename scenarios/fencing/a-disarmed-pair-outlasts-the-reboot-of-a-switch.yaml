# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-disarmed-pair-outlasts-the-reboot-of-a-switch
summary: Both halves of a pair have quorum, and neither writes a pill or starts the service. Armed again, the pill fences as before.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s, delay: {n1: 8s}}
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
