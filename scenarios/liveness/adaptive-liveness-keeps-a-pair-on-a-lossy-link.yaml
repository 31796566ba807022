# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: adaptive-liveness-keeps-a-pair-on-a-lossy-link
summary: A link with 1 % loss may lose nothing while the adaptive detector learns, and then two heartbeats in a row. The peer is asked, answers, and stays a member.
tags: [liveness, gray-failure]
seeds: [1..50, 172, 349]
limit: 6m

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
  # About one run in 200 loses two heartbeats before it has lost a single one.
  - {at: 1s, wait: {until: "running(app)"}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: in-contact, that: "members == all"}
