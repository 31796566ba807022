# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: lossy-links-are-noticed-while-the-token-changes
summary: Just after a change of the token, n5 loses half of its packets to two peers. Neither of those healthy peers is fenced.
tags: [liveness, gray-failure]
seeds: 1..50
limit: 2m

cluster:
  nodes: [n5, n1, n2, n3, n4]
  timing: {token: 200ms}
  fencing: [{id: lun, agent: "sim:unfencing"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, reconfigure: {token: 300ms}}
  - {at: 4s, id: loss, for: 10s, link: {from: [n1, n2], to: n5, both-ways: true, loss: 50%}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: recovers, that: "done(loss) and members == all and running(app)", after: loss, within: 100s}
  sometimes:
    - {id: is-noticed, that: "impaired(n5) > 0", from: 4s}
