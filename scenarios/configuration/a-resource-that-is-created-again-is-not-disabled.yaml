# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-is-created-again-is-not-disabled
summary: A disabled resource is deleted, and created again before a slow node has stored the deletion. The creation waits until the disable is dropped, and the new resource starts.
tags: [reconfigure, operator]
seeds: 1..50
limit: 6m

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 2s, config: {disable: app}, for: 3.5s}
  - {at: 4s, disk: {node: n3, how: slow, takes: 2s}, for: 10s}
  - {at: 5s, reconfigure: {remove: app}, for: 1s}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: starts, that: "running(app)", within: 10s}
  sometimes:
    - {id: created-again, that: "change(n1) == 2 and running(app)"}
