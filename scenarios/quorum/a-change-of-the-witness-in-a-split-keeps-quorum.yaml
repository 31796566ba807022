# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-change-of-the-witness-in-a-split-keeps-quorum
summary: The last node with quorum changes from an arbiter with lms to a quorum disk. When a second node returns, the two get the vote of the witness that is still enrolled.
tags: [arbiter, quorum-disk]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  quorum: {device: {host: judge, algorithm: lms}}
  fencing:
    - {id: pdu, agent: "sim:power-switch", delay: {n2: 10s}}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, power-off: n3}
  - {at: 30s, unplug: n1, for: 2s}
  - {at: 30s, reconfigure: {quorum: {disk: {device: "/dev/qa"}}}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: changed-alone, that: "change(n2) == 1 and members(n2) == [n2]"}
