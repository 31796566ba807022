# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-node-that-cannot-stop-a-deleted-resource-is-fenced
summary: A resource gets another id, and its old instance does not stop. Its node is fenced before the new one starts.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}

steps:
  - {at: 9s, fail-resource: {id: app, node: n1, action: stop}}
  - {at: 10s, id: change, reconfigure: {rename: app}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  eventually:
    - {id: moves, that: "fenced(n1) and running(app)", after: change, within: 30s, hold: 5s}
  sometimes:
    - {id: has-run, that: "active_on(n1, app) == 1"}
