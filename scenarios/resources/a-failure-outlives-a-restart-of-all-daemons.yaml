# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-failure-outlives-a-restart-of-all-daemons
summary: A service fails to start on one node. All daemons restart, as they do for a new node. The service still keeps off that node, until an operator has cleaned it up.
tags: [operator]
seeds: 1..100
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", monitor: 5s, prefer: {n1: 100}}

steps:
  - {at: 0s, fail-resource: {id: web, node: n1, action: start, count: 1}}
  - {at: 20s, id: restart, kill: {node: all, down-for: 200ms}}
  - {at: 50s, id: cleanup, config: {cleanup: web}}

expect:
  always:
    - {id: goes-on, that: "active(web) == 1", from: restart, until: cleanup}
  never:
    - {id: keeps-off, that: "active_on(n1, web) > 0", until: cleanup}
    - {id: no-fencing, that: "fenced(any)"}
  sometimes:
    - {id: all-daemons-are-down, that: "not up(n1) and not up(n2) and not up(n3)"}
  eventually:
    - {id: comes-back, that: "active_on(n1, web) == 1", after: cleanup, within: 20s, hold: 30s}
