# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n2 saw x1 leave, and forgets that in its crash. n1 has applied the removal, so it keeps n2 out, and below
# protocol level 3 it gives no RemovalProof (RemovalGuard.UsesProofs). Neither has quorum alone, so n2 cannot fence x1,
# and n1 forms no view that would settle the change. A fix must store that x1 is off, or let n2 fence it without quorum.
# Remedy: make sure that x1 is off, and run `ocf fence confirm x1` on n2.
ocf: 1
name: at-level-2-a-node-that-reboots-during-a-removal-stays-apart
summary: At protocol level 2 one node of a pair crashes just before it applies the removal of a remote node, which stays away. The pair never forms a view again, and the service stays down.
tags: [converges, reconfigure, fencing]
seeds: 1..50
limit: 6m
protocol-levels: {from: 2}
outcome: fail

cluster:
  nodes: {n1: {}, n2: {}, x1: {remote: true}}
  quorum: {two-node: true}
  timing: {token: 500ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch", off-takes: 2s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, reconfigure: {without: [x1]}}
  - {when: "down(x1)", from: 3s, after: 200ms, crash: {node: n2, down-for: 500ms, boots-in: 4s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n2) and change(n2) < change(n1)", from: 7s}
