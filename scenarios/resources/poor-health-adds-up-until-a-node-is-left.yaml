# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: poor-health-adds-up-until-a-node-is-left
summary: With the strategy progressive one yellow attribute weighs less than the preference for a node, and two weigh more. The instance of a clone stays, because the sum is still positive.
tags: [failover]
seeds: 1..50
limit: 4m

cluster:
  nodes: [n1, n2, n3]
  properties: {node-health-strategy: progressive, node-health-base: 100, node-health-yellow: -30}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s..2s}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {n1: 50}}
    - {id: cache, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 20s, id: warm, attribute: {node: n1, name: "#health-cpu", value: yellow}}
  - {at: 50s, id: worn, for: 30s, attribute: {node: n1, name: "#health-smart", value: yellow}}

expect:
  always:
    - {id: clone-stays, that: "active(cache) == 3", from: warm}
  eventually:
    - {id: stays, that: "owner(web) == n1", after: warm, within: 1s, hold: 25s}
    - {id: leaves, that: "running(web) and owner(web) != n1 and active(cache) == 3", after: worn, within: 5s, hold: 20s}
    - {id: returns, that: "done(worn) and owner(web) == n1", after: worn, within: 1m, hold: 20s}
  sometimes:
    - {id: elsewhere, that: "running(web) and owner(web) != n1", from: worn}
