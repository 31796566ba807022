# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-edit-that-has-waited-keeps-a-recovery
summary: An edit waits for quorum, which a recovery brings. The operator makes it on the recovered file, so the survivor keeps its quorum.
tags: [reconfigure, recovery]
seeds: 1..50
limit: 6m

cluster:
  nodes: {n1: {}, n2: {votes: 0}, n3: {}}
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 5s, power-off: [n1, n2]}
  - {at: 10s, edit: property set batch-limit=3}
  - {at: 15s, id: recovery, recover: n3}
  - {at: 25s, power-on: [n1, n2]}
  - {when: "quorate(n3)", from: 50s, until: 51s, disk: {node: [n1, n2], how: replaced}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: recovered, that: "quorate(n3)", from: recovery}
