# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Only the small packets of n1 arrive. When n3 returns, n1 may install a view of itself alone, and get the vote of the
# arbiter before n2 and n3 have formed theirs. With `lms` that vote is a quorum.
ocf: 1
name: with-lms-a-degraded-coordinator-spares-the-majority
summary: The network drops the larger packets of the coordinator while another node boots. No healthy node is switched off.
tags: [no-needless-fencing, fencing, gray-failure]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  quorum: {device: {host: judge, algorithm: lms}}
  timing: {token: 100ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 0s, crash: {node: n3, down-for: 1s, boots-in: 4s}}
  - {at: 1s, link: {from: n1, drop-larger: 153B}, for: 10s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 30s}
  sometimes:
    - {id: wins-alone, that: "quorate(n1) and up(n3) and not member(n3)", from: 5s}
