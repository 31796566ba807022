# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-loses-both-networks-is-fenced
summary: A node keeps its resource on its second network. When that fails too, it is fenced and the resource fails over.
tags: [network, fencing]
seeds: 1..50
limit: 1m

cluster:
  networks: [lan, backup]
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, id: first, fail-network: {network: lan, node: n1}}
  - {at: 20s..21s, id: second, fail-network: {network: backup, node: n1}}

expect:
  always:
    - {id: stays, that: "owner(app) == n1", from: first, until: second}
  eventually:
    - {id: failover, that: "running(app) and owner(app) != n1", after: second, within: 5s}
  sometimes:
    - {id: fenced, that: "fenced(n1)"}
