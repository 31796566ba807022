# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
# Loss is measured by a sample, which begins anew with each incarnation. Three seconds after the boot of its peers, no node
# knows yet that n1 is at fault.
ocf: 1
name: a-booted-node-is-not-fenced-before-losses-are-measured
summary: The links of one node are slow and lossy, and its two peers boot. One of them is left out of the first view, and gets time to join.
tags: [fencing, gray-failure]
seeds: 201..250
limit: 1m

cluster:
  nodes: {n1: {}, n2: {votes: 2}, n3: {}}
  timing: {token: 300ms}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, link: {from: n1, both-ways: true, latency: 100ms..420ms, loss: 5%}, for: 20s}
  - {at: 3s, id: reboot, crash: {node: [n2, n3], down-for: 1s, boots-in: 5s}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: left-out, that: "quorate(n1) and up(n3) and not member(n3)", from: reboot}
