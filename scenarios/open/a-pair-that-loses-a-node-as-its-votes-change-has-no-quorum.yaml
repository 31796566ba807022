# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: two nodes with one vote each count as a pair also without two-node (PairTransition.PairOf), because a view does
# not show whether the peer has that switched on. So after a change of their votes a quorum needs both, until they have
# met. The warning names two-node, which nobody has changed. A fix must prove that neither node could commit alone.
# Remedy: start n2, or run `ocf cluster recover`.
ocf: 1
name: a-pair-that-loses-a-node-as-its-votes-change-has-no-quorum
summary: One of two nodes gets a second vote, and the other dies before they have a view by the new votes. The survivor has two of three votes but no quorum, and the service stays down.
tags: [converges, reconfigure, quorum]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, reconfigure: {votes: [2, 1]}}
  - {when: "change(n1) > 0", power-off: n2}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: alone, that: "down(n2) and change(n1) > 0"}
