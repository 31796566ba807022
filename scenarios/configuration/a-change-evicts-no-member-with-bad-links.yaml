# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-change-evicts-no-member-with-bad-links
summary: The links of a member have just lost many heartbeats when the nodes take up a change. The view for the change keeps that member.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 5s}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: db, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}

steps:
  - {at: 10s, id: lossy, for: 18s, flap: {from: n3, to: [n1, n2], down: 1s, up: 1500ms}}
  - {at: 24s, id: change, reconfigure: {monitor: 1s}}

expect:
  always:
    - {id: stays, that: "members(n1) == all and owner(db) == n3", from: lossy}
  eventually:
    - {id: all-have-it, that: "change(all) == 3 and stable", after: change, within: 15s, hold: 10s}
  sometimes:
    - {id: nodes-differ, that: "change(n1) != change(n3)"}
