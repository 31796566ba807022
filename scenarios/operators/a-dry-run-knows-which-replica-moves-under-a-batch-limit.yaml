# yaml-language-server: $schema=../../src/Scenarios/Schema/ocf-scenario-1.schema.json
ocf: 1
name: a-dry-run-knows-which-replica-moves-under-a-batch-limit
summary: One action runs at a time, so a replica has stopped before a spare one could take its place. The dry run of the move says so too.
seeds: 1..50

cluster:
  nodes: [n1, n2, n3]
  properties: {batch-limit: 1}
  fencing: [{id: pdu, agent: "sim:power-switch"}]
  resources:
    - {id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}
    - id: b
      group: [{id: in-b, agent: "ocf:heartbeat:Dummy"}]
      bundle: {replicas: 2, network: {ip-range-start: 192.0.2.10}}
  constraints:
    - {colocation: "b with app"}

steps:
  - {at: 15s, id: move, move: {resource: app, to: n1}}

expect:
  always:
    - {id: runs-once, that: "active(app) <= 1"}
  sometimes:
    - {id: same-replica, that: "owner(in-b-0) == n1"}
  eventually:
    - {id: moved, that: "owner(app) == n1", after: move, within: 10s, hold: 5s}
