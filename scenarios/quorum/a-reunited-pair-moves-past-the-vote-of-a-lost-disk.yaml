# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# n2 loses its epochs with its disk, so the first view of both has a lower id than the one that got the vote.
ocf: 1
name: a-reunited-pair-moves-past-the-vote-of-a-lost-disk
summary: One node of a pair works alone with the arbiter's vote, and then loses its disk. After both have met again, the other node gets the vote in a failover.
tags: [served-during-faults, disk]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: judge}}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n2: 10}}

steps:
  - {at: 5s, power-off: n1}
  - {at: 20s, every: 15s, times: 3, kill: {node: n2, down-for: 1s}}
  - {at: 70s, disk: {node: n2, how: replaced, takes: 2s}}
  - {at: 70s, id: back, power-on: n1}
  - {at: 150s, for: 4m, power-off: n2}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: meet, that: "members == all", after: back, within: 1m}
  sometimes:
    - {id: serves, that: "running(app)", from: 100s}
