# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: followers-commit-while-the-leader-syncs
summary: The leader's disk stalls, and then a follower's. All lose power, and these two come back first. They have each committed change.
tags: [workload]
seeds: 1..50
limit: 10m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]

workload:
  - {id: changes, kind: retried-changes, clients: 12, think: exp(400ms), from: 10s, until: 13s}

steps:
  - {at: 9900ms, disk: {node: n1, how: stall, for: 1200ms}}
  - {at: 10500ms, disk: {node: n3, how: stall, for: 600ms}}
  - {at: 11s, id: blackout, power-off: all}
  - {at: 12s, power-on: [n1, n3]}
  - {at: 50s, id: back, power-on: n2}

expect:
  never:
    - {id: view-changes, that: "revision(n2) > 12 and not done(blackout) and up(all) and members != all"}
  eventually:
    - {id: all-agree, that: "members == all and revision(n1) == revision(n2) and revision(n2) == revision(n3)", after: back, within: 2m}
  sometimes:
    - {id: commits-without-the-leader, that: "dc == n1 and not done(blackout) and revision(n2) > 12"}
