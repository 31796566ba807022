# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a node that has only lost its storage unfences itself and joins, whatever had it fenced. The limit on reboots
# does not hold it, because no other node gives it anything back. A fix must keep it out of the view, unless the quorum
# needs it, and needs a command that lets it in again.
# Remedy: stop Ocf on that node until it is repaired.
ocf: 1
name: a-node-with-lossy-links-unfences-itself-again-and-again
summary: A node has lossy links, and is fenced from its storage. It unfences itself, joins and is fenced again and again, and each round holds up the others.
tags: [no-fence-loop, fencing, gray-failure]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, id: loss, link: {from: n3, loss: 35%}, for: 4m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
