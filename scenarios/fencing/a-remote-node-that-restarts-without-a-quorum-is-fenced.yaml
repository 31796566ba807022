# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# A view without quorum already stores the new incarnation of a remote node, which reports its watchdog only to a quorum.
ocf: 1
name: a-remote-node-that-restarts-without-a-quorum-is-fenced
summary: A remote node restarts while the cluster has no quorum, and is then lost. Its poison pill counts, and its service is recovered.
tags: [converges, fencing, watchdog]
seeds: 1..50
limit: 6m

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
