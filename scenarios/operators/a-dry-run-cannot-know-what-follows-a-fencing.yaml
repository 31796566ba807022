# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-cannot-know-what-follows-a-fencing
summary: The fencing of one half of a pair takes long, and a command follows at once. The recovery then stops more than its dry run said.
tags: [operator, fencing]
seeds: 1..50
limit: 5m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch", off-takes: 5s}]
  resources:
    - {id: store, agent: "ocf:heartbeat:Dummy", prefer: {n2: -INFINITY}}
    - {id: client, agent: "ocf:heartbeat:Dummy", prefer: {n2: 100}}
    - {id: other, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {order: store then client}

steps:
  - {at: 3s, config: {disable: other}}
  - {at: 5s, maintenance: n1}
  - {at: 10s, restart: {node: n1, down-for: 2m}}
  - {at: 12s, fence: n1}
  - {at: 17s..17030ms, id: command, config: {enable: other}}

expect:
  always:
    - {id: runs-once, that: "active(store) <= 1"}
  eventually:
    - {id: stops, that: "running(other)", after: command, within: 3m}
  sometimes:
    - {id: client-stops, that: "active(client) == 0", from: 12s}
