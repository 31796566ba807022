# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-switched-on-too-early-is-fenced-once-more
summary: An operator switches a node on before the slow power switch has confirmed it off. The cluster fences it again, and recovers once the operator has waited for the confirmation.
tags: [fencing]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", status-takes: 6s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, power-off: n1}
  # A restart switches its node on again after each fencing.
  - {when: "not member(n1)", id: restart, restart: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
    - {id: back, that: "members == all and running(app)", after: restart, within: 3m}
  sometimes:
    - {id: fenced-again, that: "fence_attempts(n1) > 1"}
