# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: rules-follow-a-clock-that-is-set
summary: The clocks are set forward into the hours in which a service must not run, and back again. The service stops and starts without a restart of a node.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx"}
  constraints:
    - {location: "web if date gt 2024-01-01T01:00", score: -INFINITY}

steps:
  - {at: 20s..30s, id: forward, clock-jump: {node: all, by: 2h}}
  - {after: 30s, id: back, clock-jump: {node: all, by: -2h}}

expect:
  always:
    - {id: no-restart, that: "members == all", from: 10s}
  sometimes:
    - {id: runs-before, that: "running(web)", until: forward}
  eventually:
    - {id: stops, that: "active(web) == 0", after: forward, within: 12s, hold: 10s}
    - {id: starts, that: "running(web)", after: back, within: 12s, hold: 10s}
