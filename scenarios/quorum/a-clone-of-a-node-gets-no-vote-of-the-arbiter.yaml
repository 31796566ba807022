# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-clone-of-a-node-gets-no-vote-of-the-arbiter
summary: A clone of n1 starts alone, and claims the vote of the arbiter for longer than the timeout. When n1 is lost, n2 gets the vote.
tags: [arbiter]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: judge}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 10s, for: 60s, copy-cluster: cloned}
  - {at: 35s..80s, id: lost, power-off: n1}

expect:
  eventually:
    - {id: failover, that: "owner(app) == n2", after: lost, within: 15s, hold: 10s}
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: alone, that: "quorate(n2) and members(n2) == [n2]"}
