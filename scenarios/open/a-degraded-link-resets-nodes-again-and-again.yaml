# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: the latency exceeds the token, and the majority needs that link. Each short view with quorum arms the
# watchdogs, which the next break lets expire. Neither node can rule out that the others have quorum and count it as
# reset. A fix must have a node that is losing its lease stop everything and leave before its watchdog fires. That would
# end the resets and not the interruptions, which follow from the loss of quorum.
# Remedy: raise the token above the link's delay, or start the third node.
ocf: 1
name: a-degraded-link-resets-nodes-again-and-again
summary: Two of three nodes are left, and the links of one are slow and lossy. The watchdogs reset the nodes again and again, and each reset interrupts the service.
tags: [no-fence-loop, watchdog, gray-failure]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  timing: {token: 300ms}
  fencing:
    - {id: dog, agent: fence_watchdog}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, power-off: n3}
  - {at: 5s, id: loss, link: {from: n2, both-ways: true, latency: 100ms..420ms, loss: 14%}, for: 5m}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: reset, that: "down(n2)", from: loss}
