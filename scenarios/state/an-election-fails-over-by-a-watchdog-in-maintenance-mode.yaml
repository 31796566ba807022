# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-election-fails-over-by-a-watchdog-in-maintenance-mode
summary: The node of a leader loses power in maintenance mode. The cluster switches nothing off in that mode, but it waits out the watchdog of that node, and another client is elected.
tags: [election, maintenance]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  properties: {maintenance-mode: true}
  fencing:
    - {id: dog, agent: fence_watchdog}

workload:
  - {id: leaders, kind: state-holder, clients: 9, keys: 4, until: 10s}

steps:
  - {at: 5s, id: loss, power-off: n3}

expect:
  always:
    - {id: no-power-switch, that: "fence_attempts(n3) == 0"}
  eventually:
    - {id: starts, that: "members == all", within: 10s}
  sometimes:
    - {id: others-go-on, that: "quorate(n1) and not member(n3)", from: loss}
