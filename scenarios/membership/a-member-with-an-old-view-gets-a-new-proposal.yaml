# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-member-with-an-old-view-gets-a-new-proposal
summary: n3 accepts a proposal and waits in vain for the view. The others see that n3 still reports the old view, and propose again.
tags: [loss]
seeds: 1..50
limit: 3m

cluster:
  nodes: [n1, n2, n3, n4, n5]
  timing: {token: 1s}
  fencing:
    - {id: pdu, agent: "sim:power-switch", targets: all, off-takes: 1s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - at: 20s..21s
    id: mute
    link: {from: n1, to: n3, drop-larger: 159B, for: 4s..4500ms}
  - after: 200ms
    id: leave
    restart: {node: n5, down-for: 60s}

expect:
  always:
    - {id: stays, that: "owner(app) == n1", from: mute}
  never:
    - {id: no-attempt, that: "fence_attempts(all) > 0"}
  eventually:
    - {id: again, that: "members(n3) == [n1, n2, n3, n4] and members == members(n3)", after: mute, within: 5s, hold: 30s}
    - {id: whole, that: "members == all and agreed(members)", after: mute, within: 80s, hold: 5s}
  sometimes:
    - {id: behind, that: "members(n3) == all and members(n1) == [n1, n2, n3, n4]", from: mute}
