# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-move-ends-with-its-lifetime
summary: A service is moved for a minute. It returns in time and not earlier, although the coordinator that took the order fails meanwhile.
tags: [operator, move]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: web, agent: "ocf:heartbeat:nginx", prefer: {n3: 100}}

steps:
  - {at: 30s, id: move, move: {resource: web, to: n4, lifetime: 60s}}
  - {at: 35s..60s, crash: {node: dc, down-for: 5s}}
  - {at: 88s, id: last-seconds, heal: all}

expect:
  never:
    - {id: no-detour, that: "owner(web) == n1 or owner(web) == n2", from: last-seconds}
  eventually:
    - {id: stays, that: "running(web) and owner(web) == n4", after: last-seconds, within: 100ms, hold: 1s}
    - {id: returns, that: "running(web) and owner(web) == n3", after: last-seconds, within: 5s, hold: 20s}
  sometimes:
    - {id: coordinator-lost, that: "not member(n1)", from: move}
