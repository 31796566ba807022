# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-bound-of-a-split-without-a-winner-begins-when-it-heals
summary: Three nodes are split three ways for long, which no majority survives. L11 gives the cluster its whole bound once the split has healed.
tags: [served-during-faults]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

agents:
  - {agent: "ocf:heartbeat:Dummy", start: 2s}

steps:
  - {at: 10s, id: split, for: 4m, partition: [[n1], [n2], [n3]]}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: runs, that: "done(split) and running(app)", after: split, within: 5m}
  sometimes:
    - {id: waits, that: "not running(app)", from: 1m}
