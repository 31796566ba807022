# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-resource-that-is-created-again-finds-its-old-instance
summary: In maintenance mode app gets another port, is deleted, and is created again. The instance with the old port is stopped before the new one starts.
tags: [configuration]
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing:
    - {id: pdu, agent: "sim:power-switch"}
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}
    - {id: web, agent: "ocf:heartbeat:Dummy"}

steps:
  - {at: 3s, id: maintenance, for: 20s, maintenance-mode: true}
  - {at: 5s, edit: resource update app port=2}
  - {at: 7s, for: 8s, reconfigure: {remove: app}}
  - {at: 8s..20s, kill: {node: n1, down-for: 100ms}}
  - {at: 30s, id: standby, standby: n1}

expect:
  always:
    - {id: once, that: "active(app) <= 1"}
  eventually:
    - {id: moved, that: "running(app) and owner(app) != n1", after: standby, within: 10s, hold: 5s}
  sometimes:
    - {id: left-running, that: "change(n1) == 3 and active(app) == 1"}
