# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Cause: rebooted nodes are no members, so their word does not exclude n1 (BadLinks.ExcludedFrom), and n1 leads. Its links
# break each view with n3 before it is installed, until n1 has waited as long as an impaired node does.
# A longer wait only moves the limit. An unbounded one would leave the resources of n3 down for as long as n1 is degraded.
ocf: 1
name: a-degraded-coordinator-fences-a-node-that-has-just-booted
summary: The links of the coordinator are slow and lossy. It forms a view without a healthy node that has just booted, and has that node switched off.
tags: [no-needless-fencing, fencing, gray-failure]
seeds: 1..50
limit: 10m
outcome: fail

cluster:
  nodes: {n1: {}, n2: {votes: 2}, n3: {}}
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, link: {from: n1, both-ways: true, latency: 100ms..420ms, loss: 5%}, for: 5m}
  - {at: 3s, every: 15s, times: 20, id: reboot, crash: {node: [n2, n3], down-for: 1s, boots-in: 5s}}
  - {at: 4s, every: 15s, times: 20, power-on: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: left-out, that: "quorate(n1) and up(n3) and not member(n3)", from: reboot}
