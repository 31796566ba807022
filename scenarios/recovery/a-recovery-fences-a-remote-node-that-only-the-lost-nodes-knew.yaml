# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-recovery-fences-a-remote-node-that-only-the-lost-nodes-knew
summary: edge has returned while n3 was away. When n3 recovers the cluster alone, another remote node still remembers that edge was off. n3 must fence edge all the same.
tags: [remote, recovery]
seeds: 1..50
limit: 5m

cluster:
  nodes: {n1: {}, n2: {}, n3: {}, edge: {remote: true}, other: {remote: true}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {edge: 100}}

steps:
  - {at: 5s, power-off: edge}
  - {at: 15s, power-off: n3}
  - {at: 25s, power-on: edge}
  - {at: 35s, move: {resource: web, to: edge}}
  - {at: 45s, pause: {node: edge, for: 120s}}
  - {at: 45s, power-off: [n1, n2]}
  - {at: 46s, power-on: n3}
  - {at: 70s, id: recovery, recover: n3}

expect:
  no-exemptions: [no-split-brain, fence-before-takeover]
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: recovered, that: "running(web) and owner(web) != edge", after: recovery, within: 50s, hold: 5s}
  sometimes:
    - {id: remote, that: "owner(web) == edge and down(n3)"}
