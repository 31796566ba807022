# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: below protocol level 4 the cluster file is the proof of a watchdog, and from then on only the node's report.
# The level rises when the members promise it, and the first reports follow a view later. A node that is lost in between
# has run without a report, so its watchdog is in doubt. A fix must tell that from a watchdog that the node has missed.
# Remedy: start Ocf on n3, or make sure that it is off and run `ocf fence confirm n3`.
ocf: 1
name: a-node-that-is-lost-as-the-level-rises-is-not-reset-by-its-pill
summary: The last node of a rolling upgrade crashes while the members agree on protocol level 4. It has never reported its watchdog, so its pill confirms nothing, and recovery waits for an operator.
tags: [converges, fencing, watchdog, upgrade]
seeds: 1..50
limit: 6m
protocol-levels: {from: 3, to: 4}
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pill, agent: fence_poison_pill, timeout: 24s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}
  constraints:
    - {location: app on n3, score: 100}

steps:
  - {at: 5s, upgrade: all}
  - {at: 6s, kill: {node: n1, down-for: 100ms}}
  - {at: 10s, kill: {node: n2, down-for: 100ms}}
  - {at: 14s, kill: {node: n3, down-for: 100ms}}
  - {when: "at_vote(n3)", from: 14200ms, after: 0ms..5ms, crash: n3}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: lost, that: "down(n3) and quorate(n1)"}
