# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-confirmation-covers-a-peer-that-was-lost-while-it-joined
summary: After a blackout one node of a pair boots alone. Its peer boots too, and fails before they have a view. One confirmation is enough for the takeover.
tags: [fencing, operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {two-node: true}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: [n1, n2]}
  - {at: 6s, power-on: n1}
  - {at: 25s, for: 20s, disk: {node: n1, how: slow, takes: 500ms}}
  - {at: 25s, power-on: n2}
  - {when: "at_vote(n1)", from: 25s, power-off: n2}
  - {at: 60s, id: confirmed, fence-confirm: {node: n2, without-quorum: true}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: gains-quorum, that: "quorate(n1)", after: confirmed, within: 10s}
  sometimes:
    - {id: waits, that: "up(n1) and not quorate(n1)", from: 50s}
