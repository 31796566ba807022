# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-on-probation-votes-when-quorum-needs-it
summary: n3 is reset for its lossy links, and stays out. When n1 is lost, it joins n2.
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pill, agent: fence_poison_pill, timeout: 16s}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 5s, for: 3m, link: {from: n3, both-ways: true, loss: 25%}}
  - {at: 20s, for: 10s, unplug: n3}
  - {at: 80s, id: loss, power-off: n1}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: votes, that: "quorate(n3)", after: loss, within: 30s}
  sometimes:
    - {id: out, that: "up(n3) and not quorate(n3)", from: 70s, until: 80s}
