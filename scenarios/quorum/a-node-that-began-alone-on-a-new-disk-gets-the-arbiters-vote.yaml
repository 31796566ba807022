# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-began-alone-on-a-new-disk-gets-the-arbiters-vote
summary: A node on an empty disk is alone, has a majority by outdated votes, and then joins its peer. When the peer is lost later, lms gives the node quorum.
tags: [arbiter, disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2]
  quorum: {device: {host: judge, algorithm: lms}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", action: reboot}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, reconfigure: {votes: [2, 1]}, for: 4s}
  - {at: 4s, id: new-disk, disk: {node: n1, how: replaced, takes: 4s}}
  - {at: 40s, id: lost, power-off: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: goes-on, that: "quorate(n1) and running(app)", after: lost, within: 20s, hold: 10s}
  sometimes:
    - {id: alone, that: "quorate(n1) and members(n1) == [n1]", from: lost}
