# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: adaptive-liveness-splits-a-pair-on-a-lossy-link
summary: A link with 1 % loss happens to lose nothing while the adaptive detector learns. Two lost heartbeats in a row then split the pair, and a healthy service is stopped.
tags: [no-needless-fencing, liveness, gray-failure]
seeds: 1..1000
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2]
  timing: {token: 100ms}
  components: {liveness: adaptive}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

network: {default: {loss: 1%}}

steps:
  # The race is a matter of chance, and about one run in 200 has it.
  - {at: 1s, wait: {until: "running(app)"}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: in-contact, that: "members == all"}
