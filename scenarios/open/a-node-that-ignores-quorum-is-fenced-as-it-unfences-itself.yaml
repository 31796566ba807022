# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: where quorum is ignored, a node unfences itself and restarts without waiting for a view (Unfencing.MayRestart),
# so it cannot announce the restart. Peers that form a view just then lose that incarnation and fence it. The fencing
# hits the next one, which begins the same round. A fix must let it wait for a view with the peers that it hears.
# Remedy: use another no-quorum-policy.
ocf: 1
name: a-node-that-ignores-quorum-is-fenced-as-it-unfences-itself
summary: With no-quorum-policy ignore a healthy node unfences itself and restarts before it can announce that. The others fence it for that restart, again and again.
tags: [no-fence-loop, fencing]
seeds: 71..120
limit: 10m
outcome: fail

cluster:
  nodes: [n1, n2, n3, n4, n5]
  properties: {no-quorum-policy: ignore}
  fencing:
    - {id: lun, agent: fence_scsi}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", clone: {}}

steps:
  - {at: 5s, id: loss, crash: {node: n3, down-for: 1s, boots-in: 1s..3s}}
  - {at: 5s, crash: {node: n4, down-for: 1s, boots-in: 2s..6s}}

expect:
  always:
    - {id: runs-once-each, that: "active(app) <= 5"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced, that: "fenced(n3)", from: loss}
