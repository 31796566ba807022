# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-is-switched-on-too-early-is-fenced-again
summary: An operator keeps switching a node on before the slow power switch has confirmed it off. The cluster rightly fences it again; the checker is mistaken in calling that a loop.
tags: [no-fence-loop, fencing, checker]
seeds: 1..50
limit: 6m
outcome: fail

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch", status-takes: 6s}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, power-off: n1}
  # A restart switches its node on again after each fencing.
  - {when: "not member(n1)", restart: n1}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: fenced-again, that: "fence_attempts(n1) > 1"}
