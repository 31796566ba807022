# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: one-of-two-gateways-is-enough-for-a-service
summary: A service is ordered after either of two gateways. It runs on when one stops, stops before the second one does, and starts again with one.
tags: [operator]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: east, agent: "ocf:heartbeat:Dummy"}
    - {id: west, agent: "ocf:heartbeat:Dummy"}
    - {id: web, agent: "ocf:heartbeat:nginx"}
  constraints:
    - {order: east or west then web}

steps:
  - {at: 30s, id: one-left, config: {disable: east}}
  - {at: 40s, id: none-left, config: {disable: west}}
  - {at: 50s, id: one-back, config: {enable: east}}

expect:
  always:
    - {id: runs-on, that: "running(web)", from: one-left, until: none-left}
    - {id: in-order, that: "active(web) == 1 implies (active(east) == 1 or active(west) == 1)"}
  eventually:
    - {id: stops, that: "active(web) == 0 and active(west) == 0", after: none-left, within: 5s}
    - {id: starts, that: "running(web)", after: one-back, within: 5s, hold: 5s}
  sometimes:
    - {id: one-is-enough, that: "running(web) and active(east) == 0", from: one-left}
