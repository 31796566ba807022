# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dead-router-moves-no-resource
summary: All nodes lose the router, and notice that one after the other. The address stays where it is, also when the router is back.
tags: [failover]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n1, n2, n3]
  properties: {routers: [192.0.2.1]}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: vip, agent: "ocf:heartbeat:Dummy", prefer: {n1: 10}}
  constraints:
    - {location: vip if routers gt 0, score: 1000}

steps:
  - {at: 5s..6s, id: dead, lose-route: all, for: 2s..12s}

expect:
  always:
    - {id: stays, that: "owner(vip) == n1", from: dead}
  eventually:
    - {id: over, that: "done(dead) and stable", after: dead, within: 20s, hold: 10s}
  sometimes:
    - {id: together, that: "members == all", from: dead}
