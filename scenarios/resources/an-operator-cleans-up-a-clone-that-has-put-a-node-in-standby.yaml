# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: an-operator-cleans-up-a-clone-that-has-put-a-node-in-standby
summary: An instance of a clone fails, which puts its node in standby. The other instances run on, and the operator follows the advice to clean up.
tags: [resources, operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", on-fail: {monitor: standby}, clone: {}}

steps:
  - {at: 3s, for: 10s, fail-resource: {id: app, node: n1, action: monitor}}

expect:
  always:
    - {id: others-run, that: "active(app) >= 2", from: 3s}
  eventually:
    - {id: starts, that: "active(app) == 3", within: 3s}
  sometimes:
    - {id: lacks-one, that: "active(app) == 2", from: 3s}
