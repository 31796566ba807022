# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: a view without quorum already stores the new incarnation of a remote node, which arms its watchdog and reports
# that only when a quorum attaches it. No heartbeat shows its cluster file, so the members doubt each incarnation that
# has not reported (ArmedWatchdogs). A fix would send the watchdog's settings with the request for attachment, as
# members do with their heartbeats.
# Remedy: switch the node off and run `ocf fence confirm`.
ocf: 1
name: a-remote-node-that-restarts-without-a-quorum-is-not-fenced
summary: A remote node restarts while the cluster has no quorum, and is then lost. Its service stays down until an operator confirms that it is off.
tags: [converges, fencing, watchdog]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes:
    n1: {}
    n2: {}
    x1: {remote: true}
  quorum: {two-node: true}
  timing: {token: 2s}
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 30s, delay: {n2: 8s}}
  resources:
    - {id: web, agent: "ocf:heartbeat:Dummy", prefer: {x1: 100}}

steps:
  - {at: 5s, for: 10s, power-off: n1}
  - {at: 5s, kill: {node: [n2, x1], down-for: 1s}}
  - {at: 12s, id: lost, power-off: x1}

expect:
  always:
    - {id: once, that: "active(web) <= 1"}
  eventually:
    - {id: starts, that: "running(web)", within: 10s}
  sometimes:
    - {id: away, that: "down(x1) and quorate(n1)", from: lost}
