# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n1 missed the commit of the removal, and had quorum with a new incarnation of n2, which may have started
# resources. So n1 must know that incarnation to be off before it applies the removal, and has no quorum to fence it.
# n3 has applied the removal, can fence n2 no more, and keeps n1 out. To go on without that proof could run a resource
# twice. A fix must let a node without quorum fence a removed one. From level 3 on n2 is told to leave, if it still runs.
# Remedy: make sure that n2 is off, and run `ocf fence confirm n2` on n1.
ocf: 1
name: at-level-2-an-interrupted-removal-leaves-nodes-apart
summary: At protocol level 2 a node crashes just before it applies the removal of another. The two remaining nodes never form a view again, and the service stays down.
tags: [converges, reconfigure, watchdog]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 2s, fast-detection: true}
  fencing:
    - {id: dog, agent: fence_watchdog, timeout: 40s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}}
  - {when: "down(n2)", after: 2s, crash: {node: n1, down-for: 1s, boots-in: 4s}}
  - {after: 5s, restart: {node: n2, join-timeout: 1s}}
  - {after: 2s, unplug: n1, for: 3s}

expect:
  # The status advises the remedy, so the exemption missed-change would otherwise cover this wait.
  no-exemptions: [converges]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n1) and change(n1) < change(n3)"}
