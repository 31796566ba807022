# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: while a lost node is not known to be off, Wishes.HeldOn holds each resource at its place, and for a
# stopped one that is its last target. So it starts on n1 and moves later. A fix must hold only what runs.
# The checker has a part too: a node with a watchdog counts as fenced once it has no power (Watchdog.LosePower), so the
# return of n3 ends as a cause while the cluster still waits. That also fails the delayed move of a running resource.
# Remedy: none is needed, as the service runs again after the move.
ocf: 1
name: a-stopped-resource-starts-at-a-stale-place-and-moves-later
summary: A node is lost and not yet fenced. A stopped service starts at its last place, although its preferred node is back, and is stopped again for the move when the fencing ends.
tags: [no-needless-fencing, fencing, watchdog]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3, n4]
  timing: {token: 300ms}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100, n3: INFINITY}}

steps:
  - {at: 5s, crash: {node: n3, down-for: 1s, boots-in: 7s}}
  - {at: 8s, id: loss, power-off: n4}
  - {at: 50s, power-on: n4}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: back, that: "quorate(n3) and running(app)", from: loss}
