# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-lossy-node-learns-of-a-restart-that-was-announced-without-it
summary: A fenced node returns while a lossy one is out of the view, unfences itself and restarts. The lossy node is back by then, and does not fence it for that restart.
tags: [fencing, gray-failure]
seeds: 1..50
limit: 8m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
    - {id: port, agent: fence_ifmib, off-takes: 500ms, status-takes: 300ms}
  fencing-topology: {all: [[lun, port]]}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 15s, fence: n2}
  - {at: 15s, id: loss, for: 30s, link: {from: n3, both-ways: true, loss: 35%}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: whole, that: "done(loss) and members == all and running(app)", after: loss, within: 3m}
  sometimes:
    - {id: lossy-node-is-out, that: "member(n2) and not member(n3)", from: 17s}
