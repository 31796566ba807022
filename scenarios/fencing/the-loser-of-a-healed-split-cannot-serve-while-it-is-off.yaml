# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: the-loser-of-a-healed-split-cannot-serve-while-it-is-off
summary: A failed start has banned a resource from the winner of a split. The loser stays off after the split has healed, which is no failure to recover.
tags: [served-during-faults, fencing]
seeds: 1..50
limit: 15m

cluster:
  nodes: [n1, n2]
  quorum: {auto-tie-breaker: true}
  fencing: [{id: pdu, agent: "sim:power-switch", action: "off"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, fail-resource: {id: app, node: n1, action: start, count: 1}}
  - {at: 30s, id: split, for: 60s, partition: [[n1], [n2]]}
  - {at: 10m, heal: all}

expect:
  invariants: [default, served-during-faults]
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: fences, that: "fenced(n2)", after: split, within: 60s}
  sometimes:
    - {id: waits, that: "not running(app)", from: 2m}
