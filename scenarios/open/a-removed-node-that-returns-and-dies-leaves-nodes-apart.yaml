# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: n1 missed the commit of the removal, and had quorum with a new incarnation of n2. The proof of n3 covers only
# the incarnation before (RemovalGuard.FindOff). n2 dies before it is told to leave, n1 has no quorum to fence it, and
# n3 keeps n1 out until that has applied the removal. A fix must let a node without quorum fence a removed one.
# Remedy: make sure that n2 is off, and run `ocf fence confirm n2` on n1.
ocf: 1
name: a-removed-node-that-returns-and-dies-leaves-nodes-apart
summary: A node misses the removal of another, has quorum with it once more, and sees it die. The two remaining nodes never form a view again, and the service stays down.
tags: [converges, reconfigure, fencing]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 1s, reconfigure: {without: [n2]}}
  - {when: "change(n3) > change(n1)", crash: {node: n1, down-for: 1s, boots-in: 4s}}
  - {after: 1s, unplug: n3, for: 20s}
  - {after: 5s, restart: {node: n2, join-timeout: 1s}}
  - {when: "quorate(n1) and quorate(n2)", from: 5s, after: 1s, power-off: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: files-differ, that: "up(n1) and change(n1) < change(n3)", from: 5s}
