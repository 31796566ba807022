# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-that-missed-a-view-asks-for-it-again
summary: n3 accepts the proposal of n1, but the view does not reach n3 for 4 s. n3 keeps asking and installs the view as soon as it arrives.
tags: [loss, restart]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 1s, consensus: 20s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - at: 20s..21s
    id: mute
    link: {from: n1, to: n3, drop-larger: 159B, for: 4s}
  - after: 200ms
    id: leave
    restart: {node: n5, down-for: 60s}

expect:
  always:
    - {id: stays, that: "owner(app) == n1", from: mute}
  never:
    - {id: no-attempt, that: "fence_attempts(all) > 0"}
  eventually:
    - {id: others-have-it, that: "members(n2) == [n1, n2, n3, n4]", after: mute, within: 3s, hold: 10s}
    - {id: has-it, that: "members(n3) == [n1, n2, n3, n4] and members == members(n3)", after: mute, within: 5s, hold: 30s}
    - {id: whole, that: "members == all and agreed(members)", after: mute, within: 80s, hold: 5s}
  sometimes:
    - {id: behind, that: "members(n3) == all and members(n1) == [n1, n2, n3, n4]", from: mute}
