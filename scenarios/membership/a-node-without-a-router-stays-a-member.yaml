# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-without-a-router-stays-a-member
summary: The router no longer answers one node. That node keeps its vote, and a rule moves the address away until the router answers again.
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
  - {when: members == all and owner(vip) == n1, after: 4s..5s, id: no-route, lose-route: n1, for: 8s}

expect:
  always:
    - {id: member, that: "members == all", from: no-route}
  eventually:
    - {id: leaves, that: "owner(vip) == n2 or owner(vip) == n3", after: no-route, within: 12s}
    - {id: returns, that: "done(no-route) and owner(vip) == n1", after: no-route, within: 20s}
  sometimes:
    - {id: at-home, that: "owner(vip) == n1", from: no-route}
